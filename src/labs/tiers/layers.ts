export const TIERS_VIEW_LAYERS = [
  { name: 'crowd', label: 'Load test results', on: true },
  { name: 'table', label: 'Table view', on: false },
] as const
