/** The toggles of the View menu, each of which shows or hides a part of the figure. */
export const QUORUM_TOGGLES = [
  { name: 'sets', label: 'Quorums', on: true },
  { name: 'ways', label: 'Past messages', on: true },
] as const
