export const RAFT_TOGGLES = [
  { name: 'logs', label: 'Logs', on: true },
  { name: 'majority', label: 'Progress toward a majority', on: true },
  { name: 'nextIndex', label: 'nextIndex during a log repair', on: true },
  { name: 'sequenceNumbers', label: 'Sequence numbers instead of terms', on: false },
  { name: 'timers', label: 'Election timers', on: true },
  { name: 'clients', label: 'Clients', on: true },
  { name: 'messages', label: 'Messages', on: true },
  { name: 'heartbeats', label: 'Heartbeats', on: true },
] as const

/** Whether each kind of mark is drawn. */
export type RaftToggles = Readonly<Partial<Record<(typeof RAFT_TOGGLES)[number]['name'], boolean>>>
