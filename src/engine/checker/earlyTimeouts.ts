import type { TimerCategory } from './modelCheckSpec.ts'
import { EARLY_TIMEOUTS_SLOT, type StateVector } from './stateVector.ts'

/**
 * Whether a timer of this category would fire early, that is, before events that it normally waits for. A timeout waits
 * for all messages and work timers. Periodic timers and failure detectors wait for all messages and timeouts.
 */
export function wouldTimerFirePrematurely(
  category: TimerCategory,
  hasMessages: boolean,
  timers: Readonly<Record<'work' | 'timeout', readonly number[]>>,
): boolean {
  if (category === 'work') return false
  return hasMessages || (category === 'timeout' ? timers.work : timers.timeout).length > 0
}

/** Returns how many timers have fired early on the path to this state. */
export const getEarlyTimeoutCount = (vector: StateVector): number => vector[EARLY_TIMEOUTS_SLOT] as number

/** Returns a copy of the state in which one more timer has fired early. */
export const incrementEarlyTimeoutCount = (vector: StateVector): StateVector =>
  vector.with(EARLY_TIMEOUTS_SLOT, getEarlyTimeoutCount(vector) + 1)
