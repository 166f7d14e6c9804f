import type { MapReduceOperation } from '../messages.ts'
import type { MapReduceContext } from '../settings.ts'
import type { MapTask } from '../state.ts'
import {
  type DataLocality,
  findTaskOfJob,
  formatAttemptId,
  type MapOutputLocation,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTask,
  type MapReduceTaskKind,
  parseAttemptId,
  type TaskAssignment,
  type TaskAttemptId,
} from '../state.ts'

/** The master's decisions about a new task attempt. */
export interface TaskAttemptPlacement {
  readonly kind: MapReduceTaskKind
  readonly task: number
  readonly worker: string
  /** How close the worker is to the input split. Null for a reduce task. */
  readonly locality: DataLocality | null
  /** Whether the attempt is a backup for a straggler. */
  readonly backup: boolean
  /** See `TrackedTaskAttempt.masterChoice`. */
  readonly masterChoice?: string | null
}

/** Starts a new attempt at a task: records the attempt, and sends the task to the chosen worker. */
export function assignTask(
  m: MapReduceMasterState,
  job: MapReduceJob,
  { kind, task, worker, locality, backup, masterChoice }: TaskAttemptPlacement,
  ctx: MapReduceContext,
): TaskAssignment {
  const found = findTaskOfJob(job, kind, task) as MapReduceTask
  const attempt = found.attempts.length
  const id = formatAttemptId(kind, task, attempt)
  found.attempts.push({
    attempt,
    worker,
    state: 'running',
    locality,
    backup,
    ...(masterChoice !== undefined && { masterChoice }),
    operation: ctx.begin({ do: 'attempt', attempt: id, worker, backup } satisfies MapReduceOperation),
    startedTick: job.tick,
    copied: false,
    why: null,
  })
  found.state = 'running'
  m.workers[worker]?.[kind === 'map' ? 'maps' : 'reduces'].push(id)
  sendAssignment(job, id, worker, ctx)
  ctx.note?.({ kind: 'attemptAssigned', task: found.id, attempt, worker, locality, backup })
  return { task: found.id, worker }
}

/** Sends a map task with its input split, or a reduce task with the locations of the map outputs. */
export function sendAssignment(job: MapReduceJob, id: TaskAttemptId, worker: string, ctx: MapReduceContext): void {
  const { kind, task, attempt } = parseAttemptId(id)
  if (kind === 'reduce')
    return ctx.send(worker, {
      kind: 'assignReduce',
      task,
      attempt,
      version: job.version,
      sources: mapOutputLocations(job, task),
    })
  const split = job.maps[task]?.split
  if (split !== undefined)
    ctx.send(worker, { kind: 'assignMap', task, attempt, split: { ...split, hosts: [...split.hosts] } })
}

/**
 * Returns the location of each map task's output for one reducer, indexed by map task. An entry is null if that output
 * is not available.
 */
export function mapOutputLocations(job: MapReduceJob, reduce: number): (MapOutputLocation | null)[] {
  return job.maps.map((task, map) => findMapOutputLocation(task, map, reduce))
}

/** Returns where a reducer can fetch its partition of one map task's output, or null if the task has no output. */
export const findMapOutputLocation = (
  { output, report }: MapTask,
  map: number,
  reduce: number,
): MapOutputLocation | null => output && report && { map, ...output, bytes: report.partitions[reduce]?.bytes ?? 0 }
