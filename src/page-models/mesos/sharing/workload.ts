import { RandomStream } from '../../../engine/kernel/random.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { createMesosExperimentScenario } from '../../../experiments/mesos/runCluster.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import type { MesosActionInput } from '../../../protocols/mesos/scenario/config.ts'

/** The length of the run that the page shows. */
export const CLUSTER_SHARING_DURATION_s = 300
export const SHARED_CLUSTER_AGENT_COUNT = 100
export const SHARED_CLUSTER_HADOOP_FRAMEWORK_NAME = 'Hadoop'
/** The master treats each Spark notebook as a separate framework. */
export const SPARK_NOTEBOOK_NAMES = ['N1', 'N2', 'N3', 'N4', 'N5', 'N6', 'N7', 'N8']
const FIRST_NOTEBOOKS = 2

/** The scripted events of the run and their times. */
export const SHARED_CLUSTER_FRAMEWORK_ARRIVALS = [
  { at_s: 30, words: 'MPI starts' },
  { at_s: 60, words: '2 notebooks open' },
  { at_s: 120, words: '6 more notebooks open' },
] as const
const [MPI, FIRST, MORE] = SHARED_CLUSTER_FRAMEWORK_ARRIVALS

/** Enough work to keep all agents busy until the end: batches of 40 tasks that each take 12 to 28 s. */
const HADOOP_TASKS = createArray(38, (i) => ({ ...wholeAgentTask(12 + ((i * 7) % 17)), count: 40 }))
export const HADOOP_TASK_COUNT = sumOfField(HADOOP_TASKS, 'count')

/** Returns a task that needs a whole agent. */
function wholeAgentTask(duration_s: number) {
  return { cpus: 1, mem_gb: 1, duration_s }
}

/**
 * The options for helping Hadoop: notebooks decline offers for longer, idle notebooks suppress offers, or Hadoop gets a
 * quota.
 */
export const STARVATION_REMEDIES = ['refuse', 'suppress', 'quota'] as const
export type StarvationRemedy = (typeof STARVATION_REMEDIES)[number]

/** A remedy for Hadoop's starvation that the user has applied. It is in effect from the time `at_s` on. */
export interface AppliedStarvationRemedy {
  readonly remedy: StarvationRemedy
  readonly at_s: number
}

/** With the `refuse` remedy, a notebook that declines an agent is not offered that agent again for this long. */
export const REMEDY_OFFER_REFUSAL_DURATION_s = 60
export const HADOOP_QUOTA_IN_AGENTS = 50

/**
 * Returns the scenario in which Hadoop starves. Hadoop always has short tasks waiting. MPI takes its agents once and
 * keeps them. The Spark notebooks need a few agents from time to time.
 *
 * An idle notebook still receives offers. It declines them, and is offered the same agents again 5 s later. With eight
 * notebooks, there is always one that has a smaller share than Hadoop and is ready for the next offer.
 */
export function createClusterSharingScenario(applied: readonly AppliedStarvationRemedy[]): Scenario {
  const actions: MesosActionInput[] = [
    {
      do: 'addFramework',
      at_ms: MPI.at_s * 1000,
      framework: { name: 'MPI', role: 'mpi', tasks: [{ cpus: 1, mem_gb: 1, count: 24 }] },
    },
    ...SPARK_NOTEBOOK_NAMES.map((name, i) => ({
      do: 'addFramework' as const,
      at_ms: (i < FIRST_NOTEBOOKS ? FIRST : MORE).at_s * 1000,
      framework: { name, role: name.toLowerCase(), suppresses: false, refuse_s: 5 },
    })),
    ...createNotebookTasks(),
    ...applied.flatMap(({ remedy, at_s }) => REMEDY_ACTIONS[remedy].map((item) => ({ ...item, at_ms: at_s * 1000 }))),
  ]
  const scenario = createMesosExperimentScenario(
    {
      agents: { count: SHARED_CLUSTER_AGENT_COUNT, cpus: 1, mem_gb: 1 },
      frameworks: [{ name: SHARED_CLUSTER_HADOOP_FRAMEWORK_NAME, role: 'hadoop', tasks: HADOOP_TASKS }],
    },
    actions.sort((a, b) => (a.at_ms ?? 0) - (b.at_ms ?? 0)),
    1,
  )
  return { ...scenario, until_ms: CLUSTER_SHARING_DURATION_s * 1000 }
}

/** Returns actions that submit a few short tasks to a random Spark notebook every 5 s. */
function createNotebookTasks(): MesosActionInput[] {
  const random = new RandomStream(1, 'workload')
  const every_s = 5
  return createArray((CLUSTER_SHARING_DURATION_s - FIRST.at_s) / every_s - 1, (i) => {
    const at_s = FIRST.at_s + (i + 1) * every_s
    const open = at_s <= MORE.at_s ? FIRST_NOTEBOOKS : SPARK_NOTEBOOK_NAMES.length
    return {
      do: 'submit' as const,
      at_ms: at_s * 1000,
      framework: SPARK_NOTEBOOK_NAMES[random.below(open)] as string,
      task: { ...wholeAgentTask(6 + random.below(8)), count: 2 + random.below(10) },
    }
  })
}

const REMEDY_ACTIONS: Readonly<Record<StarvationRemedy, readonly MesosActionInput[]>> = {
  refuse: SPARK_NOTEBOOK_NAMES.map((framework) => ({
    do: 'configure',
    framework,
    refuse_s: REMEDY_OFFER_REFUSAL_DURATION_s,
  })),
  suppress: SPARK_NOTEBOOK_NAMES.map((framework) => ({ do: 'configure', framework, suppresses: true })),
  quota: [{ do: 'setQuota', role: 'hadoop', cpus: HADOOP_QUOTA_IN_AGENTS, mem_gb: HADOOP_QUOTA_IN_AGENTS }],
}
