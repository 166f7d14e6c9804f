import { RandomStream } from '../../engine/kernel/random.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { typedObjectKeys } from '../../engine/text/collections.ts'
import type { SchedulerArchitecture } from '../../protocols/mesos/scenario/config.ts'
import { mesosScenarioFormat } from '../../protocols/mesos/scenario/format.ts'

/** The frameworks that share the cluster. */
export const WORKLOAD_FRAMEWORK_NAMES = ['Hadoop', 'MPI'] as const
type WorkloadFramework = (typeof WORKLOAD_FRAMEWORK_NAMES)[number]

type PerFramework<T> = Readonly<Record<WorkloadFramework, T>>

/** Tasks that arrive at the same time, as one job per framework. */
interface Burst {
  readonly at_s: number
  /** The number of tasks in a cluster of eight machines. It is scaled in proportion for other cluster sizes. */
  readonly tasks: PerFramework<number>
  /** The shortest task duration in seconds. */
  readonly least_s: PerFramework<number>
}

interface Load {
  /**
   * The framework whose tasks are left out of the mean waiting time. Its work is one large batch, so its waiting times
   * would mainly depend on how many tasks the batch is divided into.
   */
  readonly batch?: WorkloadFramework
  /**
   * The random variation of task durations. Each job adds a random whole number of seconds, from 0 to `varies_s - 1`,
   * to its minimum task duration.
   */
  readonly varies_s: number
  /** The time that each framework's scheduler needs for one decision. */
  readonly thinks_s: PerFramework<number>
  readonly bursts: readonly Burst[]
}

const burst = (at_s: number, tasks: readonly [number, number], least_s: readonly [number, number]): Burst => ({
  at_s,
  tasks: { Hadoop: tasks[0], MPI: tasks[1] },
  least_s: { Hadoop: least_s[0], MPI: least_s[1] },
})

const BURSTS = [burst(0, [5, 3], [5, 4]), burst(8, [11, 2], [3, 7]), burst(17, [2, 6], [2, 6])]

/** The workloads on which the four scheduler architectures are compared. */
export const SCHEDULER_WORKLOADS_BY_NAME = {
  /** The two frameworks are busy at different times. */
  bursts: { varies_s: 3, thinks_s: { Hadoop: 1, MPI: 2 }, bursts: BURSTS },
  /** Each framework always has enough work for half of the cluster. */
  even: {
    varies_s: 3,
    thinks_s: { Hadoop: 1, MPI: 1 },
    bursts: [burst(0, [4, 4], [6, 6]), burst(8, [4, 4], [6, 6]), burst(16, [4, 4], [6, 6])],
  },
  /** Like `bursts`, but MPI takes a long time to decide on each offer. */
  slow: { varies_s: 3, thinks_s: { Hadoop: 1, MPI: 8 }, bursts: BURSTS },
} as const satisfies Readonly<Record<string, Load>>

export type SchedulerWorkloadName = keyof typeof SCHEDULER_WORKLOADS_BY_NAME
export const SCHEDULER_WORKLOAD_NAMES = typedObjectKeys(SCHEDULER_WORKLOADS_BY_NAME)

/** A fixed amount of Hadoop work divided into `tasks` equal tasks, plus occasional small MPI jobs (CS162 slide 52). */
const loadWithTaskCount = (tasks: number): Load => ({
  batch: 'Hadoop',
  varies_s: 1,
  thinks_s: { Hadoop: 0, MPI: 0 },
  bursts: [burst(0, [tasks, 0], [1000 / tasks, 0]), ...[45, 75, 105].map((at_s) => burst(at_s, [0, 2], [0, 10]))],
})
export const WORKLOADS_BY_TASK_GRANULARITY = { coarse: loadWithTaskCount(10), fine: loadWithTaskCount(100) }
export type TaskGranularity = keyof typeof WORKLOADS_BY_TASK_GRANULARITY

/** The input for comparing schedulers: the name of a job mix (`load`), the number of machines and the random seed. */
export interface SchedulerWorkloadSettings {
  readonly load: SchedulerWorkloadName | TaskGranularity
  readonly nodes: number
  readonly seed: number
}

export const getSchedulerWorkloadByName = (load: SchedulerWorkloadSettings['load']): Load =>
  ({ ...SCHEDULER_WORKLOADS_BY_NAME, ...WORKLOADS_BY_TASK_GRANULARITY })[load]

const LOAD_TITLES: Readonly<Record<SchedulerWorkloadSettings['load'], string>> = {
  coarse: 'A few long tasks',
  fine: 'Many short tasks',
  bursts: 'Bursty load',
  even: 'Even load',
  slow: 'Bursty load with slow decisions',
}
const SCHEDULER_TITLES: Readonly<Record<SchedulerArchitecture, string>> = {
  static: 'static partitioning',
  global: 'global scheduler',
  mesos: 'Mesos offers',
  sharedState: 'shared state',
}

const jobName = (burst: number) => `job ${burst + 1}`

/** Returns the arrival time of each job, in microseconds. */
export const jobArrivalTimes = ({ load }: SchedulerWorkloadSettings): ReadonlyMap<string, number> =>
  new Map(getSchedulerWorkloadByName(load).bursts.map(({ at_s }, i) => [jobName(i), at_s * 1e6]))

/**
 * Returns a scenario that runs the workload with the given scheduler. The jobs are the same for every scheduler. Each
 * task occupies a whole machine.
 */
export function createScenarioForWorkload(
  scheduler: SchedulerArchitecture,
  { load, nodes, seed }: SchedulerWorkloadSettings,
): Scenario {
  const { thinks_s, bursts, varies_s } = getSchedulerWorkloadByName(load)
  const random = new RandomStream(seed, 'workload')
  const jobs = bursts.flatMap(({ at_s, tasks, least_s }, i) =>
    WORKLOAD_FRAMEWORK_NAMES.filter((framework) => tasks[framework] > 0).map((framework) => ({
      at_s,
      framework,
      task: {
        job: jobName(i),
        cpus: 1,
        mem_gb: 1,
        count: Math.max(1, Math.round((tasks[framework] * nodes) / 8)),
        duration_s: least_s[framework] + random.below(varies_s),
      },
    })),
  )
  const document = {
    schema: 'clusterscope/1',
    lab: 'mesos',
    title: `${LOAD_TITLES[load]}, ${SCHEDULER_TITLES[scheduler]}`,
    seed,
    // Messages take no time, so that the results show only the effects of scheduling.
    network: { latency_ms: 0 },
    config: {
      agents: { count: nodes, cpus: 1, mem_gb: 1 },
      frameworks: WORKLOAD_FRAMEWORK_NAMES.map((name) => ({
        name,
        decision_s: thinks_s[name],
        tasks: jobs.filter(({ at_s, framework }) => at_s === 0 && framework === name).map(({ task }) => task),
      })),
      scheduler,
    },
    actions: jobs
      .filter(({ at_s }) => at_s > 0)
      .map(({ at_s, framework, task }) => ({ at_ms: at_s * 1000, do: 'submit', framework, task })),
  }
  const checked = validateScenario(document, { mesos: mesosScenarioFormat })
  if (!checked.ok) throw new Error(checked.errors.map(({ path, text }) => `${path}: ${text}`).join('; '))
  return checked.scenario
}
