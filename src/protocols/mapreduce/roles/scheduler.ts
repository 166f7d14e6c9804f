import { unwrapDraftForReading } from '../../../engine/record/draft.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import {
  type DataLocality,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTaskKind,
  parseAttemptId,
  type TaskAssignment,
} from '../state.ts'
import type { TaskAttemptPlacement } from './assignTasks.ts'
import { assignTask } from './assignTasks.ts'
import { attemptsOfTask, chooseWorker, hasFreeTaskSlot, workersWithFreeSlot } from './chooseWorker.ts'

/**
 * Where a map task may run, relative to its input, in order of preference. MapReduce moves the computation to the data
 * to save network traffic.
 */
const LOCALITIES: readonly DataLocality[] = ['node', 'rack', 'remote']

/** An attempt is a straggler if it takes more than this multiple of the mean duration of the finished attempts. */
const STRAGGLER_FACTOR = 1.5

/**
 * Assigns waiting tasks to free workers. Map tasks are placed near their input data. Reduce tasks wait until enough map
 * tasks have finished.
 */
export function scheduleWaitingTasks(
  m: MapReduceMasterState,
  job: MapReduceJob,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  if (!settings.placesTasks) return
  const assigned = [...scheduleMaps(m, job, ctx), ...scheduleReduces(m, job, settings, ctx)]
  if (assigned.length > 0) ctx.note?.({ kind: 'tasksScheduled', assigned })
}

/**
 * Assigns a task to the best of the `free` workers, if any is suitable. Removes a worker from `free` once it is full.
 */
function tryToAssign(
  m: MapReduceMasterState,
  job: MapReduceJob,
  plan: Omit<TaskAttemptPlacement, 'worker'>,
  free: Set<string>,
  ctx: MapReduceContext,
): TaskAssignment | undefined {
  const worker = free.size === 0 ? undefined : chooseWorker(m, job, plan, free)
  if (worker === undefined) return undefined
  const assignment = assignTask(m, job, { ...plan, worker }, ctx)
  if (!hasFreeTaskSlot(m.workers[worker], plan.kind)) free.delete(worker)
  return assignment
}

function scheduleMaps(m: MapReduceMasterState, job: MapReduceJob, ctx: MapReduceContext): TaskAssignment[] {
  if (job.waitingMaps.length === 0) return []
  const assigned: TaskAssignment[] = []
  const free = workersWithFreeSlot(m, 'map')
  for (const locality of LOCALITIES) {
    if (job.waitingMaps.length === 0 || free.size === 0) break
    const waiting = [...unwrapDraftForReading(job.waitingMaps)]
    const left: number[] = []
    for (const task of waiting) {
      const assignment = tryToAssign(m, job, { kind: 'map', task, locality, backup: false }, free, ctx)
      if (assignment === undefined) left.push(task)
      else assigned.push(assignment)
    }
    if (left.length < waiting.length) job.waitingMaps = left
  }
  return assigned
}

export function canStartReducers(job: MapReduceJob, { slowstart, lines }: MapReduceSettings): boolean {
  // Once some reducers have started, a re-executed map task does not block the remaining reducers.
  const haveBegun = job.waitingReduces.length < job.reduces.length
  return haveBegun || job.mapsDone >= (lines.skipsBarrier ? 1 : Math.ceil(slowstart * job.maps.length))
}

function scheduleReduces(
  m: MapReduceMasterState,
  job: MapReduceJob,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): TaskAssignment[] {
  const assigned: TaskAssignment[] = []
  if (!canStartReducers(job, settings) || job.waitingReduces.length === 0) return assigned
  const free = workersWithFreeSlot(m, 'reduce')
  while (job.waitingReduces.length > 0) {
    const task = job.waitingReduces[0] as number
    const assignment = tryToAssign(m, job, { kind: 'reduce', task, locality: null, backup: false }, free, ctx)
    if (assignment === undefined) break
    job.waitingReduces.shift()
    assigned.push(assignment)
  }
  return assigned
}

/**
 * Starts a backup attempt for each straggler if no tasks are waiting (OSDI 2004, section 3.6). Returns the number of
 * backups started.
 */
export function startBackupTasks(m: MapReduceMasterState, job: MapReduceJob, ctx: MapReduceContext): number {
  const assigned = (['map', 'reduce'] as const).flatMap((kind) =>
    findStragglers(m, job, kind).flatMap((task) => startBackup(m, job, kind, task, ctx) ?? []),
  )
  if (assigned.length > 0) ctx.note?.({ kind: 'backupsScheduled', assigned })
  return assigned.length
}

/** Returns the tasks whose only running attempt takes much longer than the finished tasks of the same kind. */
function findStragglers(m: MapReduceMasterState, job: MapReduceJob, kind: MapReduceTaskKind): number[] {
  const waiting = kind === 'map' ? job.waitingMaps : job.waitingReduces
  const { sum, count } = kind === 'map' ? job.mapTicks : job.reduceTicks
  if (waiting.length > 0 || count === 0) return []
  const limit = STRAGGLER_FACTOR * Math.max(1, sum / count)
  const running = Object.values(m.workers).flatMap(({ maps, reduces }) => (kind === 'map' ? maps : reduces))
  return running.map(parseAttemptId).flatMap(({ task, attempt }) => {
    const attempts = attemptsOfTask(job, kind, task)
    const isAlone = attempts.filter(({ state }) => state === 'running').length === 1
    const age = job.tick - (attempts[attempt]?.startedTick ?? job.tick)
    return isAlone && age > limit ? [task] : []
  })
}

function startBackup(
  m: MapReduceMasterState,
  job: MapReduceJob,
  kind: MapReduceTaskKind,
  task: number,
  ctx: MapReduceContext,
): TaskAssignment | undefined {
  const free = workersWithFreeSlot(m, kind)
  for (const locality of kind === 'map' ? LOCALITIES : [null]) {
    const assignment = tryToAssign(m, job, { kind, task, locality, backup: true }, free, ctx)
    if (assignment !== undefined) return assignment
  }
  return undefined
}
