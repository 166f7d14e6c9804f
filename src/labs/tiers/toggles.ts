export const WEB_TIERS_TOGGLES = [{ name: 'crowd', label: 'Load test results', on: true }] as const
