/** The layers of the figure, in the order of their toggles. */
export const LAYERS = [
  { name: 'sets', label: 'Quorums', on: true },
  { name: 'ways', label: 'Past messages', on: true },
  { name: 'table', label: 'Table view', on: false },
] as const

export type LayerName = (typeof LAYERS)[number]['name']
