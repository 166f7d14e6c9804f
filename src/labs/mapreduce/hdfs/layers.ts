/** What the figure can show or leave out. */
export const LAYERS = [
  { name: 'heartbeats', label: 'Heartbeats', on: true },
  { name: 'daemons', label: 'Daemons', on: false },
  { name: 'table', label: 'Table view', on: false },
] as const
