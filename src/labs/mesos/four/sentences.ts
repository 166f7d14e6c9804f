import { SCHEDULER_LOADS, WORKLOAD_FRAMEWORKS } from '../../../experiments/mesos/utilizationLoads.ts'
import type { SchedulerRunResult } from '../../../experiments/mesos/utilizationRun.ts'
import { partitionAgents } from '../../../protocols/mesos/schedulers/partition.ts'
import { WORDS, wordsOf } from './architectures.ts'
import { type Moment, momentOf } from './moment.ts'

type Scheduler = SchedulerRunResult['scheduler']

const many = (count: number, one: string, more = `${one}s`) => `${count} ${count === 1 ? one : more}`

/** Describes the runs at a point in time, in at most two sentences. */
export function sentenceAt(outcomes: readonly SchedulerRunResult[], now_us: number): string {
  if (outcomes.every(({ figures }) => now_us >= figures.makespan_s * 1e6)) return ending(outcomes)
  const at = new Map(outcomes.map((outcome) => [outcome.scheduler, momentOf(outcome, now_us)]))
  return wasteOf(outcomes, now_us, at) ?? lockedWords(at) ?? grainWords(outcomes, now_us) ?? atWork(outcomes, now_us)
}

function ending(outcomes: readonly SchedulerRunResult[]): string {
  const order = [...outcomes].sort((a, b) => a.figures.makespan_s - b.figures.makespan_s)
  const said = order.map((one) => `${wordsOf(one).nameInSentence} ${one.figures.makespan_s} s`)
  return `All tasks have finished. Total time: ${said.join(', ')}.`
}

/**
 * Describes a moment in which, with static partitioning, one framework's tasks wait while the other's machines are
 * idle.
 */
function wasteOf(
  outcomes: readonly SchedulerRunResult[],
  now_us: number,
  at: ReadonlyMap<Scheduler, Moment>,
): string | undefined {
  const partition = outcomes.find(({ scheduler }) => scheduler === 'static')
  if (partition === undefined) return undefined
  const { machines, tasks } = partition
  const owners = partitionAgents(machines, WORKLOAD_FRAMEWORKS)
  const busy = new Set(
    tasks.filter(({ from_us, to_us }) => from_us <= now_us && now_us < to_us).map(({ machine }) => machine),
  )
  const waiting = at.get('static')?.waiting
  for (const owner of WORKLOAD_FRAMEWORKS) {
    const other = WORKLOAD_FRAMEWORKS.find((name) => name !== owner) ?? owner
    const idle = machines.filter((machine) => owners[machine] === owner && !busy.has(machine)).length
    const late = waiting?.[other] ?? 0
    if (idle === 0 || late === 0 || waiting?.[owner] !== 0) continue
    const full = [...at].filter(([, { running }]) => running === machines.length)
    const [only] = full
    const best =
      only !== undefined && full.length === 1
        ? ` Only the “${WORDS[only[0]].name}” architecture keeps all machines busy.`
        : ''
    return `With static partitioning, ${many(late, `${other} task waits`, `${other} tasks wait`)} while ${idle} of ${owner}’s machines ${idle === 1 ? 'is' : 'are'} idle.${best}`
  }
  return undefined
}

function lockedWords(at: ReadonlyMap<Scheduler, Moment>): string | undefined {
  const offers = at.get('mesos')
  if (offers === undefined || offers.locked === 0 || offers.waits === 0) return undefined
  return `With Mesos, ${many(offers.locked, 'machine is', 'machines are')} locked by an offer while ${many(offers.waits, 'task waits', 'tasks wait')}. The global scheduler has ${many(at.get('global')?.running ?? 0, 'busy machine')}.`
}

/** Describes how long tasks make other tasks wait or leave machines idle. */
function grainWords(outcomes: readonly SchedulerRunResult[], now_us: number): string | undefined {
  const coarse = outcomes.find(({ load }) => load === 'coarse')
  if (coarse === undefined) return undefined
  const { waits, idle } = momentOf(coarse, now_us)
  if (waits > 0)
    return `In the coarse-grained run, ${many(waits, 'MPI task')} must wait until a long Hadoop task ends. With short tasks, a machine becomes free every few seconds.`
  return idle === 0
    ? undefined
    : `In the coarse-grained run, ${many(idle, 'machine is', 'machines are')} idle, because Hadoop’s remaining long tasks cannot be split.`
}

function atWork(outcomes: readonly SchedulerRunResult[], now_us: number): string {
  const said = outcomes.map((one) => `${momentOf(one, now_us).running} (${wordsOf(one).nameInSentence})`)
  return `Busy machines out of ${outcomes[0]?.machines.length ?? 0}: ${said.join(', ')}.`
}

const shareOf = (outcomes: readonly SchedulerRunResult[], wanted: Scheduler) =>
  `${Math.round((outcomes.find(({ scheduler }) => scheduler === wanted)?.figures.utilization ?? 0) * 100)}%`

/** Explains why the workload favors one run over another. */
export function whyOf(outcomes: readonly SchedulerRunResult[]): string {
  const load = outcomes[0]?.load ?? 'bursts'
  const [partition, offers] = [shareOf(outcomes, 'static'), shareOf(outcomes, 'mesos')]
  switch (load) {
    case 'coarse':
    case 'fine':
      return 'Hadoop has 1,000 s of work in both runs. The mean wait counts only MPI’s small jobs. After each task, a machine is idle for about 1 s, until the master offers it again.'
    case 'bursts':
      return `Hadoop and MPI are busy at different times. With Mesos, each can use the other’s idle machines, so utilization rises from ${partition} to ${offers}.`
    case 'even':
      return `Utilization is ${offers} with Mesos and ${partition} with static partitioning. Sharing gains nothing here, because both frameworks always have the same load.`
    case 'slow':
      return `Utilization is ${offers} with Mesos and ${partition} with static partitioning. MPI takes ${SCHEDULER_LOADS.slow.thinks_s.MPI} s per decision, and the machines offered to it stay locked during that time.`
  }
}
