import { defaultFilter } from 'cmdk'
import { COMMAND_GROUP_LABELS } from './commandGroups.ts'
import { stepCommand } from './commands.ts'
import type { Command } from './keyCommands.ts'

/**
 * Returns the commands whose title, group or keywords contain every word of the query, best match first. A numeric
 * query also offers to go to that step.
 */
export function searchCommands(commands: readonly Command[], query: string): readonly Command[] {
  const words = query.trim()
  if (words === '') return commands
  const step = /^\d{1,9}$/.test(words) ? [stepCommand(Number(words))].filter((one) => one.enabled()) : []
  const scored = commands
    // On its own, cmdk also matches letters scattered across a title, which gives irrelevant results.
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
