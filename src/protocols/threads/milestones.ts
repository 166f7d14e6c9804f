import { defineMilestones } from '../../engine/kernel/milestone.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { OUTCOME_TEXTS } from './outcomeText.ts'
import type { Violation } from './releasedCodes.ts'
import { RELEASED_LABELS } from './releasedLabels.ts'

export const milestones = defineMilestones(
  {
    block: (thread: Address) => `${thread} blocks`,
    violation: (violation: Violation) => OUTCOME_TEXTS[violation].replace(/^./, (first) => first.toUpperCase()),
  },
  RELEASED_LABELS,
)
