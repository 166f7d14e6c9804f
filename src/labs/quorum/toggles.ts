/** The layers of the figure, in the order of their toggles. */
export const QUORUM_TOGGLES = [
  { name: 'sets', label: 'Quorums', on: true },
  { name: 'ways', label: 'Past messages', on: true },
] as const
