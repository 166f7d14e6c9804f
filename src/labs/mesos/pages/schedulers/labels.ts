import type { SchedulerMetrics, SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import {
  type SchedulerWorkloadName,
  type TaskGranularity,
  WORKLOADS_BY_TASK_GRANULARITY,
} from '../../../../experiments/mesos/schedulerWorkloads.ts'

interface RunLabels {
  readonly name: string
  /** The name as it is written inside a sentence. */
  readonly nameInSentence: string
  /** A short description of what distinguishes this run. */
  readonly description: string
  /** Describes how many scheduling decisions the run needed. */
  readonly decisions: (figures: SchedulerMetrics) => string
}

const describeAnsweredOffers = ({ decisions }: SchedulerMetrics) => `${decisions} offers answered`

/**
 * Returns the name and description of a run. On the granularity page, a run is named after its task size, such as
 * "Coarse-grained". Otherwise it is named after its scheduler architecture.
 */
export const getSchedulerRunLabels = ({ load, scheduler }: SchedulerRunResult): RunLabels =>
  SCHEDULER_RUN_LABELS[load in WORKLOADS_BY_TASK_GRANULARITY ? (load as TaskGranularity) : scheduler]

/** The display texts of the scheduler architectures and the task granularities. */
export const SCHEDULER_RUN_LABELS: Readonly<Record<SchedulerRunResult['scheduler'] | TaskGranularity, RunLabels>> = {
  coarse: {
    name: 'Coarse-grained',
    nameInSentence: 'coarse-grained',
    description: 'Hadoop runs 10 tasks of 100 s',
    decisions: describeAnsweredOffers,
  },
  fine: {
    name: 'Fine-grained',
    nameInSentence: 'fine-grained',
    description: 'Hadoop runs 100 tasks of 10 s',
    decisions: describeAnsweredOffers,
  },
  static: {
    name: 'Static partitioning',
    nameInSentence: 'static partitioning',
    description: 'Half the machines per framework',
    decisions: ({ decisions }) => `${decisions} decisions, one per job`,
  },
  global: {
    name: 'Global scheduler',
    nameInSentence: 'global scheduler',
    description: 'Knows every task in advance',
    decisions: () => '1 plan, made in advance',
  },
  mesos: {
    name: 'Mesos offers',
    nameInSentence: 'Mesos offers',
    description: 'Resources are locked while offered',
    decisions: describeAnsweredOffers,
  },
  sharedState: {
    name: 'Shared state',
    nameInSentence: 'shared state',
    description: 'No locks; the first commit wins',
    decisions: ({ decisions, conflicts }) => `${decisions} commits, ${conflicts} conflicts`,
  },
}

export const SCHEDULER_WORKLOAD_LABELS: Readonly<Record<SchedulerWorkloadName, string>> = {
  bursts: 'Bursty',
  even: 'Even',
  slow: 'Bursty, MPI decides slowly',
}

/** States how long each framework's scheduler needs for one decision. */
export function describeTimePerSchedulingDecision(seconds: Readonly<Record<string, number>>): string {
  const times = Object.entries(seconds).map(([framework, time_s]) => `${framework} ${time_s} s`)
  return `Time per decision: ${times.join(', ')}`
}
