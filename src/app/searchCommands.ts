import { defaultFilter } from 'cmdk'
import { COMMAND_GROUP_LABELS } from './commandGroups.ts'
import { stepCommand } from './commands.ts'
import type { Command } from './keyCommands.ts'

/** Commands that have every word of the query in their names or keywords, the likest first. A number asks for that step. */
export function searchCommands(commands: readonly Command[], query: string): readonly Command[] {
  const words = query.trim()
  if (words === '') return commands
  const step = /^\d{1,9}$/.test(words) ? [stepCommand(Number(words))].filter((one) => one.enabled()) : []
  const scored = commands
    // cmdk alone also finds letters that are scattered over a title; nobody asked for those.
    .filter((command) => hasEveryWord(command, words))
    .map((command) => ({
      command,
      score: defaultFilter(command.title, words, [COMMAND_GROUP_LABELS[command.group], command.keywords ?? '']),
    }))
    .sort((a, b) => b.score - a.score)
  return [...step, ...scored.map(({ command }) => command)]
}

function hasEveryWord({ title, group, keywords = '' }: Command, query: string): boolean {
  const name = `${title} ${COMMAND_GROUP_LABELS[group]} ${keywords}`.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => name.includes(word))
}
