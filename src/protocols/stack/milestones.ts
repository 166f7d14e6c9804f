import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { LEGACY_STACK_MILESTONE_LABELS } from './releasedLabels.ts'

/** The milestones that exist only in the lab that combines all systems. */
export const stackMilestones = defineMilestones(
  {
    crashMachine: (machine: string) => `${machine} crashes`,
    jobLosesMachine: (machine: string) => `Jobtracker marks ${machine} dead`,
    storeUnavailable: () => 'Store unavailable',
  },
  LEGACY_STACK_MILESTONE_LABELS,
)
