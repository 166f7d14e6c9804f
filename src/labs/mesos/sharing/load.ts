import { RandomStream } from '../../../engine/kernel/random.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { type MesosActionInput, mesosExperimentScenario } from '../../../experiments/mesos/cluster.ts'

/** The length of the run that the page shows. */
export const END_s = 300
export const AGENTS = 100
export const HADOOP = 'Hadoop'
/** The master treats each Spark notebook as a separate framework. */
export const NOTEBOOKS = ['N1', 'N2', 'N3', 'N4', 'N5', 'N6', 'N7', 'N8']
const FIRST_NOTEBOOKS = 2

/** The scripted events of the run and their times. */
export const EVENTS = [
  { at_s: 30, words: 'MPI starts' },
  { at_s: 60, words: '2 notebooks open' },
  { at_s: 120, words: '6 more notebooks open' },
] as const
const [MPI, FIRST, MORE] = EVENTS

/** Enough work to keep all agents busy until the end: batches of 40 tasks that each take 12 to 28 s. */
const HADOOP_TASKS = Array.from({ length: 38 }, (_, i) => ({ ...whole(12 + ((i * 7) % 17)), count: 40 }))
export const HADOOP_COUNT = HADOOP_TASKS.reduce((sum, { count }) => sum + count, 0)

/** Returns a task that needs a whole agent. */
function whole(duration_s: number) {
  return { cpus: 1, mem_gb: 1, duration_s }
}

/**
 * The options for helping Hadoop: notebooks decline offers for longer, idle notebooks suppress offers, or Hadoop gets a
 * quota.
 */
export const REMEDIES = ['refuse', 'suppress', 'quota'] as const
export type Remedy = (typeof REMEDIES)[number]

/** A remedy that is in effect from `at_s` on. */
export interface Applied {
  readonly remedy: Remedy
  readonly at_s: number
}

/** The values that the `refuse` and `quota` remedies set. */
export const LONGER_s = 60
export const QUOTA = 50

/**
 * Returns the scenario in which Hadoop starves. Hadoop always has short tasks waiting, MPI takes its agents once and
 * keeps them, and the notebooks occasionally need a few agents. An idle notebook does not suppress offers; it declines
 * them for 5 s. With eight notebooks, there is always one that has a smaller share than Hadoop and has not declined
 * recently.
 */
export function sharingScenario(applied: readonly Applied[]): Scenario {
  const actions: MesosActionInput[] = [
    {
      do: 'addFramework',
      at_ms: MPI.at_s * 1000,
      framework: { name: 'MPI', role: 'mpi', tasks: [{ cpus: 1, mem_gb: 1, count: 24 }] },
    },
    ...NOTEBOOKS.map((name, i) => ({
      do: 'addFramework' as const,
      at_ms: (i < FIRST_NOTEBOOKS ? FIRST : MORE).at_s * 1000,
      framework: { name, role: name.toLowerCase(), suppresses: false, refuse_s: 5 },
    })),
    ...cellsOfNotebooks(),
    ...applied.flatMap(({ remedy, at_s }) => remedied(remedy).map((one) => ({ ...one, at_ms: at_s * 1000 }))),
  ]
  const scenario = mesosExperimentScenario(
    {
      agents: { count: AGENTS, cpus: 1, mem_gb: 1 },
      frameworks: [{ name: HADOOP, role: 'hadoop', tasks: HADOOP_TASKS }],
    },
    actions.sort((a, b) => (a.at_ms ?? 0) - (b.at_ms ?? 0)),
    1,
  )
  return { ...scenario, until_ms: END_s * 1000 }
}

/** Returns the actions that run a cell in a random notebook every few seconds. */
function cellsOfNotebooks(): MesosActionInput[] {
  const dice = new RandomStream(1, 'workload')
  const every_s = 5
  return Array.from({ length: (END_s - FIRST.at_s) / every_s - 1 }, (_, i) => {
    const at_s = FIRST.at_s + (i + 1) * every_s
    const open = at_s <= MORE.at_s ? FIRST_NOTEBOOKS : NOTEBOOKS.length
    return {
      do: 'submit' as const,
      at_ms: at_s * 1000,
      framework: NOTEBOOKS[dice.below(open)] as string,
      task: { ...whole(6 + dice.below(8)), count: 2 + dice.below(10) },
    }
  })
}

function remedied(remedy: Remedy): MesosActionInput[] {
  switch (remedy) {
    case 'refuse':
      return NOTEBOOKS.map((framework) => ({ do: 'configure', framework, refuse_s: LONGER_s }))
    case 'suppress':
      return NOTEBOOKS.map((framework) => ({ do: 'configure', framework, suppresses: true }))
    case 'quota':
      return [{ do: 'setQuota', role: 'hadoop', cpus: QUOTA, mem_gb: QUOTA }]
  }
}
