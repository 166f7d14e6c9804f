import { defineMilestones } from '../../engine/kernel/milestone.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { THREADS_OUTCOME_TEXTS } from './outcomeText.ts'
import type { ThreadViolation } from './releasedCodes.ts'

export const threadsMilestones = defineMilestones({
  block: (thread: Address) => `${thread} blocks`,
  violation: (violation: ThreadViolation) =>
    THREADS_OUTCOME_TEXTS[violation].replace(/^./, (first) => first.toUpperCase()),
})
