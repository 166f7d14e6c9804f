import { changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { Described } from './messages.ts'
import { milestones } from './milestones.ts'
import type { MapReduceContext } from './settings.ts'
import {
  type AttemptId,
  type AttemptRecord,
  attemptId,
  type Job,
  type Locality,
  type MapTask,
  type MasterState,
  type ReduceTask,
  type Source,
  type Split,
  type TaskId,
  type TaskKind,
  taskOf,
} from './state.ts'
import { formatTask } from './taskNames.ts'

export interface Assigned {
  readonly task: TaskId
  readonly worker: string
}

/** The master's decisions about a new task attempt. */
interface Plan {
  readonly task: number
  readonly worker: string
  /** How close the worker is to the input split. Null for a reduce task. */
  readonly locality: Locality | null
  /** Whether the attempt is a backup for a straggler. */
  readonly backup: boolean
}

const WHERE: Readonly<Record<Locality, string>> = {
  node: 'data-local',
  rack: 'same rack',
  remote: 'other rack',
}

/** Assigns a map task to a worker. */
export function assignMap(m: MasterState, job: Job, plan: Plan, ctx: MapReduceContext): Assigned {
  const { task, worker, locality } = plan
  const found = job.maps[task] as MapTask
  const attempt = begin(found, 'map', plan, job, ctx)
  m.workers[worker]?.maps.push(attemptId('map', task, attempt))
  ctx.send(worker, { kind: 'assignMap', task, attempt, split: copyOf(found.split) })
  if (locality !== null) ctx.explain?.({ line: 'schedule.near', value: `${found.id}: ${worker}, ${WHERE[locality]}` })
  explainAssigned(found.id, attempt, plan, 'schedule.map', ctx)
  return { task: found.id, worker }
}

/** Assigns a reduce task to a worker, and sends the locations of the map outputs with it. */
export function assignReduce(m: MasterState, job: Job, plan: Plan, ctx: MapReduceContext): Assigned {
  const { task, worker } = plan
  const found = job.reduces[task] as ReduceTask
  const attempt = begin(found, 'reduce', plan, job, ctx)
  m.workers[worker]?.reduces.push(attemptId('reduce', task, attempt))
  const { version } = job
  ctx.send(worker, { kind: 'assignReduce', task, attempt, version, sources: sourcesOf(job, task) })
  explainAssigned(found.id, attempt, plan, 'schedule.reduce', ctx)
  return { task: found.id, worker }
}

function explainAssigned(
  task: TaskId,
  attempt: number,
  { worker, backup }: Plan,
  line: string,
  ctx: MapReduceContext,
): void {
  const milestone = backup ? milestones.backupTask(task) : attempt > 0 ? milestones.rerunTask(task) : undefined
  ctx.announce?.({ line: backup ? 'tick.backup' : line, value: `${task} on ${worker}`, milestone })
}

/** Resends an assignment that the worker never received. */
export function assignAgain(job: Job, id: AttemptId, worker: string, ctx: MapReduceContext): void {
  const { kind, task, attempt } = taskOf(id)
  const split = job.maps[task]?.split
  const { version } = job
  if (kind === 'reduce') {
    ctx.send(worker, { kind: 'assignReduce', task, attempt, version, sources: sourcesOf(job, task) })
  } else if (split !== undefined) {
    ctx.send(worker, { kind: 'assignMap', task, attempt, split: copyOf(split) })
  }
  ctx.explain?.({
    says: say`The ${nodeSegment(ctx.self)} learns that worker ${nodeSegment(worker)} never received ${formatTask(id)}`,
    sends: say`${changeSegment('resends the task')}`,
  })
}

/**
 * Returns the location of each map task's output for one reducer, indexed by map task. An entry is null if that output
 * is not available.
 */
export function sourcesOf(job: Job, reduce: number): (Source | null)[] {
  return job.maps.map(({ output, report }, map) =>
    output === null || report === null ? null : { map, ...output, bytes: report.partitions[reduce]?.bytes ?? 0 },
  )
}

/** Records a new attempt at a task, and returns the attempt number. */
function begin(
  task: MapTask | ReduceTask,
  kind: TaskKind,
  { task: index, worker, locality, backup }: Plan,
  job: Job,
  ctx: MapReduceContext,
): number {
  const attempt = task.attempts.length
  const started: AttemptRecord = {
    attempt,
    worker,
    state: 'running',
    locality,
    backup,
    operation: ctx.begin({
      do: 'attempt',
      attempt: attemptId(kind, index, attempt),
      worker,
      backup,
    } satisfies Described),
    startedTick: job.tick,
    copied: false,
    why: null,
  }
  task.attempts.push(started)
  task.state = 'running'
  return attempt
}

function copyOf(split: Split): Split {
  return { ...split, hosts: [...split.hosts] }
}
