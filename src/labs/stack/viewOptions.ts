export const STACK_VIEW_TOGGLES = [{ name: 'upkeep', label: 'Heartbeats', on: false }] as const
