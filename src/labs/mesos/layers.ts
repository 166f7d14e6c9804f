/** What the figure can show, in the order of the switches. */
export const LAYERS = [
  { name: 'files', label: 'Input files', on: true },
  { name: 'table', label: 'Table view', on: false },
] as const

export type LayerName = (typeof LAYERS)[number]['name']
