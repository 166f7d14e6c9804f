import { Why } from './Why.tsx'

/** Replaces the sidebar while the "Why?" panel is open. */
export const WHY = { id: 'Why', label: 'Why?', Content: Why, kind: 'state', showsInPresenterMode: true } as const
