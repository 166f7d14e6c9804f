import { Futures } from './Futures.tsx'

/** Takes the place of the rail while the user asks what could happen. */
export const FUTURES = {
  id: 'Futures',
  label: 'What if?',
  Content: Futures,
  kind: 'state',
  projected: true,
} as const
