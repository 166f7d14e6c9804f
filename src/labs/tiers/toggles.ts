export const WEB_TIERS_TOGGLES = [
  { name: 'crowd', label: 'Load test results', on: true },
  { name: 'histogram', label: 'Load test only', on: false },
] as const
