import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { LEGACY_STACK_MILESTONE_LABELS } from './releasedLabels.ts'

/** The milestones that the stack adds to those of its layers. */
export const stackMilestones = defineMilestones(
  {
    crashMachine: (machine: string) => `${machine} crashes`,
    jobLosesMachine: (machine: string) => `Jobtracker marks ${machine} dead`,
    storeUnavailable: () => 'Store unavailable',
  },
  LEGACY_STACK_MILESTONE_LABELS,
)
