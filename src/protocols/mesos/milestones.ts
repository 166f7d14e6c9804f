import { defineMilestones } from '../../engine/kernel/milestone.ts'
import type { Address } from '../../engine/kernel/role.ts'

export const mesosMilestones = defineMilestones({
  offer: (framework: Address) => `Offer to ${framework}`,
  rescindOffer: (framework: Address) => `Offer to ${framework} withdrawn`,
  awaitUser: (framework: Address) => `${framework} awaits your answer`,
  accept: (framework: Address) => `${framework} accepts`,
  decline: (framework: Address) => `${framework} declines`,
  finishTask: (framework: Address, task: string) => `${framework}’s ${task} done`,
  loseTask: (framework: Address, task: string) => `${framework}’s ${task} lost`,
  markDead: (agent: Address) => `${agent} marked dead`,
  disconnect: (framework: Address) => `${framework} marked disconnected`,
  remove: (node: Address) => `${node} removed`,
  becomeLeader: (master: Address) => `New leader: ${master}`,
  assignTasks: (framework: Address) => `Tasks assigned for ${framework}`,
  offerPartition: (framework: Address) => `${framework} gets its partition`,
  conflict: (framework: Address) => `Conflict for ${framework}`,
  shareState: (count: number, ...firstFrameworks: string[]) =>
    `Cluster state sent to ${firstFrameworks.join(', ')}${count > firstFrameworks.length ? ` and ${count - firstFrameworks.length} more` : ''}`,
})
