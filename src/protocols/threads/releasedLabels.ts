import type { Address } from '../../engine/kernel/role.ts'
import { VIOLATION_CODES, type Violation } from './releasedCodes.ts'

/** The milestone labels of release c050a76. Stored key steps contain them, so they must never change. */
export const RELEASED_LABELS = {
  block: (thread: Address) => `${thread} waits`,
  violation: (violation: Violation): string => VIOLATION_CODES[violation],
}
