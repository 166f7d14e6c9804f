import { Why } from './Why.tsx'

/** Takes the place of the rail while the user asks why. */
export const WHY = { id: 'Why', label: 'Why?', Content: Why, kind: 'state', projected: true } as const
