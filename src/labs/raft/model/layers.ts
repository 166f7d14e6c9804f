export const RAFT_LAYERS = [
  { name: 'heartbeats', label: 'Heartbeats', on: true },
  { name: 'table', label: 'Table view', on: false },
] as const
