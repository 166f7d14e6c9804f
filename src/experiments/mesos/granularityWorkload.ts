import { range, sum } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import { ascendingBy, createArray } from '../../engine/text/collections.ts'
import type { MesosActionInput } from '../../protocols/mesos/scenario/config.ts'
import type { TimedTaskAttempt } from './runCluster.ts'

export const TASK_SLOTS_PER_AGENT = 4
export const FRAMEWORK_WITH_LARGE_JOBS = 'Hadoop'
export const FRAMEWORK_WITH_SMALL_JOBS = 'Spark'

/**
 * The time between the arrivals of two large jobs, as a multiple of a job's duration. With 1.25, a job of 200 s is
 * followed by a pause of 50 s.
 */
const JOB_INTERVAL_FACTOR = 1.25
/** A crashed agent recovers after this time. */
const DOWNTIME_s = 60
/** The arrival interval and the size of the small jobs. */
const SMALL_JOB = { every_s: 15, tasks: 4, task_s: 5 }

type WorkloadValues = Readonly<Record<'task_s' | 'job_s' | 'jobs' | 'agents' | 'crashes' | 'seed', number>>

export interface JobInGranularityExperiment {
  readonly name: string
  readonly framework: string
  readonly at_s: number
  readonly tasks: number
  readonly task_s: number
}

/** Returns the large jobs. Shorter tasks (`task_s`) mean more tasks per job, so the total work stays the same. */
function largeJobs(values: WorkloadValues): JobInGranularityExperiment[] {
  const { job_s } = values
  const work_s = job_s * values.agents * TASK_SLOTS_PER_AGENT
  const tasks = Math.max(1, Math.round(work_s / values.task_s))
  return range(values.jobs).map((i) => ({
    name: `large ${i + 1}`,
    framework: FRAMEWORK_WITH_LARGE_JOBS,
    at_s: 1 + i * job_s * JOB_INTERVAL_FACTOR,
    tasks,
    task_s: work_s / tasks,
  }))
}

function smallJobs(end_s: number): JobInGranularityExperiment[] {
  const { every_s, tasks, task_s } = SMALL_JOB
  return createArray(Math.floor(end_s / every_s), (i) => ({
    name: `small ${i + 1}`,
    framework: FRAMEWORK_WITH_SMALL_JOBS,
    at_s: 3 + i * every_s,
    tasks,
    task_s,
  }))
}

interface Crash {
  readonly agent: string
  readonly at_s: number
}

/** The jobs that arrive at the cluster, and the agent crashes. */
interface GranularityWorkload {
  readonly large: readonly JobInGranularityExperiment[]
  readonly small: readonly JobInGranularityExperiment[]
  readonly crashes: readonly Crash[]
}

export function createGranularityWorkload(values: WorkloadValues): GranularityWorkload {
  const end_s = values.jobs * values.job_s * JOB_INTERVAL_FACTOR
  return { large: largeJobs(values), small: smallJobs(end_s), crashes: crashesOf(values, end_s) }
}

/** Spreads the crashes evenly over the run. Each crash hits a random agent. */
function crashesOf(values: WorkloadValues, end_s: number): Crash[] {
  const random = new RandomStream(values.seed, 'workload')
  const count = values.crashes
  return range(count).map((i) => ({
    agent: `S${random.below(values.agents) + 1}`,
    at_s: Math.round(((i + 0.5) * end_s) / count),
  }))
}

export function granularityWorkloadToActions({ large, small, crashes }: GranularityWorkload): MesosActionInput[] {
  const submissions = [...large, ...small].map(({ name, framework, at_s, tasks, task_s }) => ({
    do: 'submit' as const,
    at_ms: at_s * 1000,
    framework,
    task: { name: `${name}.1`, job: name, cpus: 1, mem_gb: 1, count: tasks, duration_s: task_s },
  }))
  const faults = crashes.flatMap(({ agent, at_s }) => [
    { do: 'crash' as const, node: agent, at_ms: at_s * 1000 },
    { do: 'recover' as const, node: agent, at_ms: (at_s + DOWNTIME_s) * 1000 },
  ])
  return [...submissions, ...faults].sort(ascendingBy('at_ms'))
}

/** Returns the work that running tasks had done when their agents crashed. */
export function cpuSecondsLostInCrashes(attempts: readonly TimedTaskAttempt[], crashes: readonly Crash[]): number {
  const lost = crashes.flatMap(({ agent, at_s }) =>
    attempts
      .filter((attempt) => attempt.agent === agent && attempt.started_s < at_s && at_s < attempt.ended_s)
      .map(({ started_s }) => at_s - started_s),
  )
  return sum(lost)
}
