export const RAFT_TOGGLES = [{ name: 'heartbeats', label: 'Heartbeats', on: true }] as const
