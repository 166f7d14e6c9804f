/** What the figure can show otherwise. */
export const LAYERS = [{ name: 'table', label: 'Table view', on: false }] as const
