export const LAYERS = [
  { name: 'orders', label: 'All interleavings', on: true },
  { name: 'table', label: 'Table view', on: false },
] as const
