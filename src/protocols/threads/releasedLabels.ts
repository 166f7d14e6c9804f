import type { Address } from '../../engine/kernel/role.ts'
import { THREAD_VIOLATION_CODES, type ThreadViolation } from './releasedCodes.ts'

/** The milestone labels of release c050a76. Stored key steps contain them, so they must never change. */
export const LEGACY_THREADS_MILESTONE_LABELS = {
  block: (thread: Address) => `${thread} waits`,
  violation: (violation: ThreadViolation): string => THREAD_VIOLATION_CODES[violation],
}
