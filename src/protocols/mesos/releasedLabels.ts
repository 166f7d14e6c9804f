import type { Address } from '../../engine/kernel/role.ts'

/**
 * The milestone labels of an earlier version (commit c050a76). Saved scenarios refer to milestones by these labels, so
 * they must never change.
 */
export const LEGACY_MESOS_MILESTONE_LABELS = {
  offer: (framework: Address) => `offer to ${framework}`,
  rescindOffer: (framework: Address) => `offer to ${framework} rescinded`,
  awaitUser: (framework: Address) => `${framework} is offered resources`,
  accept: (framework: Address) => `${framework} accepts`,
  decline: (framework: Address) => `${framework} declines`,
  finishTask: (framework: Address, task: string) => `${framework}’s ${task} done`,
  loseTask: (framework: Address, task: string) => `${framework} lost ${task}`,
  markDead: (agent: Address) => `${agent} given up`,
  disconnect: (framework: Address) => `${framework} gone`,
  remove: (node: Address) => `${node} removed`,
  becomeLeader: (master: Address) => `${master} leads`,
  assignTasks: (framework: Address) => `${framework} is to launch`,
  offerPartition: (framework: Address) => `own agents to ${framework}`,
  conflict: (framework: Address) => `conflict of ${framework}`,
  shareState: (count: number, ...firstFrameworks: string[]) =>
    `state to ${firstFrameworks.join(', ')}${count > firstFrameworks.length ? ` and ${count - firstFrameworks.length} more` : ''}`,
}
