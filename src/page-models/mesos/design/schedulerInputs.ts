import type { NewPlacementRuleStage } from './urlState.ts'

/** The information that scheduling needs (CS162 slides 54 to 56), and the party that has it. */
export const ALL_SCHEDULING_INPUTS = [
  { name: 'Organization policies', example: 'fair shares, priorities', source: 'cluster' },
  { name: 'Resource availability', example: 'free CPUs and memory', source: 'cluster' },
  { name: 'Job requirements', example: 'response time, throughput', source: 'framework' },
  { name: 'Job execution plan', example: 'task graph, inputs, outputs', source: 'framework' },
  { name: 'Estimates', example: 'task durations, data sizes', source: 'framework' },
] as const

/** The inputs of the Mesos master. The other inputs stay in each framework's own scheduler (slide 58). */
export const MESOS_MASTER_SCHEDULING_INPUTS = ALL_SCHEDULING_INPUTS.filter(({ source }) => source === 'cluster')

/** Returns the placement rule of each framework, and whether the global scheduler implements the rule. */
export function listPlacementRules(stage: NewPlacementRuleStage) {
  const isNew = stage !== 'absent'
  return [
    { name: 'Hadoop', rule: 'Run each task where its input is stored', isNew: false, isSupported: true },
    {
      name: 'Pregel',
      rule: isNew ? 'Start all tasks of a job at once' : 'Spread the tasks over the machines',
      isNew,
      isSupported: !isNew || stage === 'supported',
    },
  ]
}
