import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { RELEASED_LABELS } from './releasedLabels.ts'

/** The milestones that the stack adds to those of its layers. */
export const milestones = defineMilestones(
  {
    crashMachine: (machine: string) => `${machine} crashes`,
    jobLosesMachine: (machine: string) => `Jobtracker marks ${machine} dead`,
    storeUnavailable: () => 'Store unavailable',
  },
  RELEASED_LABELS,
)
