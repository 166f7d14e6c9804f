import type { MapReduceOperation } from '../messages.ts'
import type { MapReduceContext } from '../settings.ts'
import {
  type DataLocality,
  formatAttemptId,
  type InputSplit,
  type MapOutputLocation,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTaskKind,
  type MapTask,
  parseAttemptId,
  type ReduceTask,
  type TaskAssignment,
  type TaskAttemptId,
  type TrackedTaskAttempt,
} from '../state.ts'

/** The master's decisions about a new task attempt. */
interface AttemptPlan {
  readonly task: number
  readonly worker: string
  /** How close the worker is to the input split. Null for a reduce task. */
  readonly locality: DataLocality | null
  /** Whether the attempt is a backup for a straggler. */
  readonly backup: boolean
}

/** Assigns a map task to a worker. */
export function assignMapTask(
  m: MapReduceMasterState,
  job: MapReduceJob,
  plan: AttemptPlan,
  ctx: MapReduceContext,
): TaskAssignment {
  const { task, worker } = plan
  const found = job.maps[task] as MapTask
  const attempt = recordAttempt(found, 'map', plan, job, ctx)
  m.workers[worker]?.maps.push(formatAttemptId('map', task, attempt))
  ctx.send(worker, { kind: 'assignMap', task, attempt, split: cloneSplit(found.split) })
  return { task: found.id, worker }
}

/** Assigns a reduce task to a worker, and sends the locations of the map outputs with it. */
export function assignReduceTask(
  m: MapReduceMasterState,
  job: MapReduceJob,
  plan: AttemptPlan,
  ctx: MapReduceContext,
): TaskAssignment {
  const { task, worker } = plan
  const found = job.reduces[task] as ReduceTask
  const attempt = recordAttempt(found, 'reduce', plan, job, ctx)
  m.workers[worker]?.reduces.push(formatAttemptId('reduce', task, attempt))
  const { version } = job
  ctx.send(worker, { kind: 'assignReduce', task, attempt, version, sources: mapOutputLocations(job, task) })
  return { task: found.id, worker }
}

/** Resends an assignment that the worker never received. */
export function resendAssignment(job: MapReduceJob, id: TaskAttemptId, worker: string, ctx: MapReduceContext): void {
  const { kind, task, attempt } = parseAttemptId(id)
  const split = job.maps[task]?.split
  const { version } = job
  if (kind === 'reduce') {
    ctx.send(worker, { kind: 'assignReduce', task, attempt, version, sources: mapOutputLocations(job, task) })
  } else if (split !== undefined) {
    ctx.send(worker, { kind: 'assignMap', task, attempt, split: cloneSplit(split) })
  }
  ctx.note?.({ kind: 'assignmentResent', attempt: id, worker })
}

/**
 * Returns the location of each map task's output for one reducer, indexed by map task. An entry is null if that output
 * is not available.
 */
export function mapOutputLocations(job: MapReduceJob, reduce: number): (MapOutputLocation | null)[] {
  return job.maps.map(({ output, report }, map) =>
    output === null || report === null ? null : { map, ...output, bytes: report.partitions[reduce]?.bytes ?? 0 },
  )
}

/** Records a new attempt at a task, and returns the attempt number. */
function recordAttempt(
  task: MapTask | ReduceTask,
  kind: MapReduceTaskKind,
  { task: index, worker, locality, backup }: AttemptPlan,
  job: MapReduceJob,
  ctx: MapReduceContext,
): number {
  const attempt = task.attempts.length
  const started: TrackedTaskAttempt = {
    attempt,
    worker,
    state: 'running',
    locality,
    backup,
    operation: ctx.begin({
      do: 'attempt',
      attempt: formatAttemptId(kind, index, attempt),
      worker,
      backup,
    } satisfies MapReduceOperation),
    startedTick: job.tick,
    copied: false,
    why: null,
  }
  task.attempts.push(started)
  task.state = 'running'
  ctx.note?.({ kind: 'attemptAssigned', task: task.id, attempt, worker, locality, backup })
  return attempt
}

function cloneSplit(split: InputSplit): InputSplit {
  return { ...split, hosts: [...split.hosts] }
}
