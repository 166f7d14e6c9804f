import { Futures } from './Futures.tsx'

/** Replaces the sidebar while the "What if?" panel is open. */
export const FUTURES = {
  id: 'Futures',
  label: 'What if?',
  Content: Futures,
  kind: 'state',
  showsInPresenterMode: true,
} as const
