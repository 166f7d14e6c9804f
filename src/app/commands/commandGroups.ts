/** The heading of each command group by group ID, in the order of the command palette. */
export const COMMAND_GROUP_LABELS = {
  steps: 'Steps',
  actions: 'Actions',
  branches: 'Runs',
  topics: 'Pages',
  lectures: 'Lectures',
  scenarios: 'Scenarios',
  share: 'Share',
  view: 'View',
  ink: 'Drawing',
  layers: 'Layers of the figure',
} as const

export type CommandGroup = keyof typeof COMMAND_GROUP_LABELS
