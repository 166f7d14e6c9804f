/** The optional layers of the figure, in the order of the View menu. */
export const LAYERS = [
  { name: 'files', label: 'Input files', on: true },
  { name: 'table', label: 'Table view', on: false },
] as const

export type LayerName = (typeof LAYERS)[number]['name']
