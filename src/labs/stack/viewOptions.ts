export const STACK_VIEW_OPTIONS = [
  { name: 'upkeep', label: 'Heartbeats', on: false },
  { name: 'table', label: 'Table view', on: false },
] as const
