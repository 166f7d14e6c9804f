import type { Address } from '../../engine/kernel/role.ts'
import { THREAD_VIOLATION_CODES, type ThreadViolation } from './releasedCodes.ts'

/**
 * The milestone labels of an earlier version (commit c050a76). Saved scenarios refer to milestones by these labels, so
 * they must never change.
 */
export const LEGACY_THREADS_MILESTONE_LABELS = {
  block: (thread: Address) => `${thread} waits`,
  violation: (violation: ThreadViolation): string => THREAD_VIOLATION_CODES[violation],
}
