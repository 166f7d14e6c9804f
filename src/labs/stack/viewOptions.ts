export const STACK_VIEW_OPTIONS = [{ name: 'upkeep', label: 'Heartbeats', on: false }] as const
