import type { Address } from '../../engine/kernel/role.ts'
import { capitalize } from '../../engine/text/plural.ts'
import type { ThreadLabFact } from '../../protocols/threads/facts.ts'
import type { ThreadViolation } from '../../protocols/threads/releasedCodes.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { THREADS_OUTCOME_TEXTS } from './outcomeText.ts'

const threadsMilestones = defineMilestones({
  block: (thread: Address) => `${thread} blocks`,
  violation: (violation: ThreadViolation) => capitalize(THREADS_OUTCOME_TEXTS[violation]),
})

const routine = () => 'routine' as const

export const threadTimelineMarks: TimelineMarksByFactKind<ThreadLabFact> = {
  threadBlocked: (_, self) => threadsMilestones.block(self),
  violationCaused: ({ violation }) => threadsMilestones.violation(violation),
  threadStarted: routine,
  threadWoken: routine,
  accessStarted: routine,
  accessPerformed: routine,
  schedulerChanged: routine,
}
