import { defineMilestones } from '../../engine/kernel/milestone.ts'

/** The milestones that exist only in the lab that combines all systems. */
export const wholeStackMilestones = defineMilestones({
  crashMachine: (machine: string) => `${machine} crashes`,
  jobLosesMachine: (machine: string) => `Jobtracker marks ${machine} dead`,
  storeUnavailable: () => 'Store unavailable',
})
