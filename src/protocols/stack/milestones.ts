import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { STACK_RELEASED_LABELS } from './releasedLabels.ts'

/** The milestones that the stack adds to those of its layers. */
export const stackMilestones = defineMilestones(
  {
    crashMachine: (machine: string) => `${machine} crashes`,
    jobLosesMachine: (machine: string) => `Jobtracker marks ${machine} dead`,
    storeUnavailable: () => 'Store unavailable',
  },
  STACK_RELEASED_LABELS,
)
