import { defaultFilter } from 'cmdk'
import { descendingBy } from '../../engine/text/collections.ts'
import type { AppCommand } from './appCommand.ts'
import { COMMAND_GROUP_LABELS } from './commandGroups.ts'
import { createGoToStepCommand } from './listCommands.ts'

/**
 * Returns the commands whose title, group or keywords contain every word of the query, best match first. A numeric
 * query also offers to go to that step.
 */
export function searchCommands(commands: readonly AppCommand[], query: string): readonly AppCommand[] {
  const trimmedQuery = query.trim()
  if (trimmedQuery === '') return commands
  const step = /^\d{1,9}$/.test(trimmedQuery)
    ? [createGoToStepCommand(Number(trimmedQuery))].filter((item) => item.enabled())
    : []
  const scored = commands
    // Require each word to appear in full. The fuzzy search of cmdk also matches letters scattered across a title,
    // which gives irrelevant results.
    .filter((command) => hasEveryWord(command, trimmedQuery))
    .map((command) => ({
      command,
      score: defaultFilter(command.title, trimmedQuery, [COMMAND_GROUP_LABELS[command.group], command.keywords ?? '']),
    }))
    .sort(descendingBy('score'))
  return [...step, ...scored.map(({ command }) => command)]
}

function hasEveryWord({ title, group, keywords = '' }: AppCommand, query: string): boolean {
  const name = `${title} ${COMMAND_GROUP_LABELS[group]} ${keywords}`.toLowerCase()
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => name.includes(word))
}
