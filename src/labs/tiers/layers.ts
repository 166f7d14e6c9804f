export const TIERS_VIEW_LAYERS = [{ name: 'crowd', label: 'Load test results', on: true }] as const
