import { sort } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import {
  SCHEDULER_WORKLOADS_BY_NAME,
  WORKLOAD_FRAMEWORK_NAMES,
} from '../../../../experiments/mesos/schedulerWorkloads.ts'
import type { ComparedSchedulerResults } from '../../../../page-models/mesos/schedulers/runs.ts'
import { type ClusterStatusAtTime, getClusterStatusAt } from '../../../../page-models/mesos/schedulers/snapshot.ts'
import { divideAgentsAmongFrameworks } from '../../../../protocols/mesos/schedulers/staticPartition.ts'
import { getSchedulerRunLabels, SCHEDULER_RUN_LABELS } from './labels.ts'

type Scheduler = SchedulerRunResult['scheduler']

/** Describes the runs at a point in time, in at most two sentences. */
export function narrateSchedulerRuns(outcomes: ComparedSchedulerResults, now_us: number): string {
  if (outcomes.every(({ figures }) => now_us >= figures.makespan_s * 1e6)) return describeResults(outcomes)
  const at = new Map(outcomes.map((outcome) => [outcome.scheduler, getClusterStatusAt(outcome, now_us)]))
  return (
    describePartitionWaste(outcomes, now_us, at) ??
    describeLockedMachines(at) ??
    describeCoarseGrainedRun(outcomes, now_us) ??
    describeBusyMachines(outcomes, now_us)
  )
}

function describeResults(outcomes: ComparedSchedulerResults): string {
  const order = sort(outcomes, ({ figures }) => figures.makespan_s)
  const parts = order.map((item) => `${getSchedulerRunLabels(item).nameInSentence} ${item.figures.makespan_s} s`)
  return `All tasks have finished. Total time: ${parts.join(', ')}.`
}

/**
 * Describes a moment in which, with static partitioning, one framework's tasks wait while the other's machines are
 * idle.
 */
function describePartitionWaste(
  outcomes: ComparedSchedulerResults,
  now_us: number,
  at: ReadonlyMap<Scheduler, ClusterStatusAtTime>,
): string | undefined {
  const partition = outcomes.find(({ scheduler }) => scheduler === 'static')
  if (partition === undefined) return undefined
  const { machines, tasks } = partition
  const owners = divideAgentsAmongFrameworks(machines, WORKLOAD_FRAMEWORK_NAMES)
  const busy = new Set(
    tasks.filter(({ from_us, to_us }) => from_us <= now_us && now_us < to_us).map(({ machine }) => machine),
  )
  const waiting = at.get('static')?.waiting
  for (const owner of WORKLOAD_FRAMEWORK_NAMES) {
    const other = WORKLOAD_FRAMEWORK_NAMES.find((name) => name !== owner) ?? owner
    const idle = machines.filter((machine) => owners[machine] === owner && !busy.has(machine)).length
    const queued = waiting?.[other] ?? 0
    if (idle === 0 || queued === 0 || waiting?.[owner] !== 0) continue
    const full = [...at].filter(([, { running }]) => running === machines.length)
    const [only] = full
    const best =
      only !== undefined && full.length === 1
        ? ` Only the “${SCHEDULER_RUN_LABELS[only[0]].name}” architecture keeps all machines busy.`
        : ''
    return `With static partitioning, ${formatCount(queued, `${other} task waits`, `${other} tasks wait`)} while ${idle} of ${owner}’s machines ${idle === 1 ? 'is' : 'are'} idle.${best}`
  }
  return undefined
}

function describeLockedMachines(at: ReadonlyMap<Scheduler, ClusterStatusAtTime>): string | undefined {
  const offers = at.get('mesos')
  if (offers === undefined || offers.locked === 0 || offers.waits === 0) return undefined
  return `With Mesos, ${formatCount(offers.locked, 'machine is', 'machines are')} locked by an offer while ${formatCount(offers.waits, 'task waits', 'tasks wait')}. The global scheduler has ${formatCount(at.get('global')?.running ?? 0, 'busy machine')}.`
}

/** Describes a drawback of tasks with a long duration: other tasks must wait for them, or machines stay idle. */
function describeCoarseGrainedRun(outcomes: ComparedSchedulerResults, now_us: number): string | undefined {
  const coarse = outcomes.find(({ load }) => load === 'coarse')
  if (coarse === undefined) return undefined
  const { waits, idle } = getClusterStatusAt(coarse, now_us)
  if (waits > 0)
    return `In the coarse-grained run, ${formatCount(waits, 'MPI task')} must wait until a long Hadoop task ends. With short tasks, a machine becomes free every few seconds.`
  return idle === 0
    ? undefined
    : `In the coarse-grained run, ${formatCount(idle, 'machine is', 'machines are')} idle, because Hadoop’s remaining long tasks cannot be split.`
}

function describeBusyMachines(outcomes: ComparedSchedulerResults, now_us: number): string {
  const parts = outcomes.map(
    (item) => `${getClusterStatusAt(item, now_us).running} (${getSchedulerRunLabels(item).nameInSentence})`,
  )
  return `Busy machines out of ${outcomes[0]?.machines.length ?? 0}: ${parts.join(', ')}.`
}

const formatUtilization = (outcomes: ComparedSchedulerResults, wanted: Scheduler) =>
  `${Math.round((outcomes.find(({ scheduler }) => scheduler === wanted)?.figures.utilization ?? 0) * 100)}%`

/** Explains why the compared runs give different results for this workload. */
export function explainSchedulerWorkload(outcomes: ComparedSchedulerResults): string {
  const load = outcomes[0]?.load ?? 'bursts'
  const [partition, offers] = [formatUtilization(outcomes, 'static'), formatUtilization(outcomes, 'mesos')]
  switch (load) {
    case 'coarse':
    case 'fine':
      return 'Hadoop has 1,000 s of work in both runs. The mean wait counts only MPI’s small jobs. After each task, a machine is idle for about 1 s, until the master offers it again.'
    case 'bursts':
      return `Hadoop and MPI are busy at different times. With Mesos, each can use the other’s idle machines, so utilization rises from ${partition} to ${offers}.`
    case 'even':
      return `Utilization is ${offers} with Mesos and ${partition} with static partitioning. Sharing gains nothing here, because both frameworks always have the same load.`
    case 'slow':
      return `Utilization is ${offers} with Mesos and ${partition} with static partitioning. MPI takes ${SCHEDULER_WORKLOADS_BY_NAME.slow.thinks_s.MPI} s per decision, and the machines offered to it stay locked during that time.`
  }
}
