export const RAFT_LAYERS = [{ name: 'heartbeats', label: 'Heartbeats', on: true }] as const
