import { withoutItem } from '../../../engine/text/collections.ts'
import type { JobMessageOf } from '../messages.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import {
  cloneMapTaskReport,
  findTaskOfJob,
  formatAttemptId,
  idOfTrackedAttempt,
  type MapOutputLocation,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTask,
  type MapReduceTaskKind,
  type MapTask,
  parseAttemptId,
  type TrackedTaskAttempt,
  type TrackedWorker,
} from '../state.ts'
import type { JobFailure } from '../text/failures.ts'
import { frozenCopyOfJobFailure } from '../text/failures.ts'
import { findMapOutputLocation } from './assignTasks.ts'
import { endJob } from './jobLifecycle.ts'

/** The job fails when this many attempts at one task have failed: Hadoop's `mapred.map.max.attempts`. */
const MAX_FAILURES = 4

/** A map task is re-executed after this many failed fetches of its output, counted over all reducers. */
const MAX_FETCH_FAILURES = 2

/** Handles a finished map attempt. The first attempt to finish wins, and its output stays on its worker's disk. */
export function onMapDone(
  m: MapReduceMasterState,
  job: MapReduceJob,
  { task, attempt, report }: JobMessageOf<'mapDone'>,
  ctx: MapReduceContext,
): void {
  const found = job.maps[task]
  const record = found?.attempts[attempt]
  if (found === undefined || record?.state !== 'running' || job.phase !== 'running')
    return ctx.note?.({ kind: 'taskReportIgnored' })
  found.state = 'done'
  found.output = { worker: record.worker, attempt }
  found.report = cloneMapTaskReport(report)
  found.fetchFailures = 0
  job.mapsDone++
  job.mapTicks.sum += job.tick - record.startedTick
  job.mapTicks.count++
  endAttempt(m, found, record, 'done', ctx)
  const isLast = job.mapsDone === job.maps.length
  if (isLast) job.barriers++
  ctx.note?.({
    kind: 'mapCompleted',
    task,
    attempt,
    worker: record.worker,
    barrier: isLast ? job.barriers : null,
    hasReducers: job.reduces.length > 0,
  })
  killOtherAttempts(m, found, ctx)
  notifyReducers(job, [task], ctx)
}

/** Handles a finished reduce attempt, whose output is now in HDFS. The first attempt to finish wins. */
export function onReduceDone(
  m: MapReduceMasterState,
  job: MapReduceJob,
  { task, attempt, report }: JobMessageOf<'reduceDone'>,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const found = job.reduces[task]
  const record = found?.attempts[attempt]
  if (found === undefined || record?.state !== 'running' || job.phase !== 'running')
    return ctx.note?.({ kind: 'taskReportIgnored' })
  found.state = 'done'
  found.winner = { worker: record.worker, attempt, report: { ...report } }
  job.reducesDone++
  job.reduceTicks.sum += job.tick - record.startedTick
  job.reduceTicks.count++
  endAttempt(m, found, record, 'done', ctx)
  const isLast = job.reducesDone === job.reduces.length
  ctx.note?.({ kind: 'reduceCompleted', task, attempt, isLast })
  killOtherAttempts(m, found, ctx)
  if (isLast) endJob(m, job, null, settings, ctx)
}

/** Handles a failed attempt. The task is retried until it has failed `MAX_FAILURES` times. */
export function onAttemptFailed(
  m: MapReduceMasterState,
  job: MapReduceJob,
  message: JobMessageOf<'attemptFailed'>,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const { kind, task, attempt } = parseAttemptId(message.attempt)
  const found = findTaskOfJob(job, kind, task)
  const record = found?.attempts[attempt]
  if (found === undefined || record?.state !== 'running' || job.phase !== 'running')
    return ctx.note?.({ kind: 'taskReportIgnored' })
  record.why = message.why
  endAttempt(m, found, record, 'failed', ctx)
  ctx.note?.({ kind: 'attemptFailureReceived', attempt: message.attempt, why: message.why })
  const failure = findRepeatedFailure(found, message.why)
  if (failure !== undefined) return endJob(m, job, failure, settings, ctx)
  requeueTask(job, kind, task)
  if (kind === 'reduce') requeueLostMaps(m, job, ctx)
}

/** Handles a reducer's failed fetch. Re-executes the map task if its output is gone or fetches fail repeatedly. */
export function onFetchFailed(
  m: MapReduceMasterState,
  job: MapReduceJob,
  { map, attempt, gone }: JobMessageOf<'fetchFailed'>,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const found = job.maps[map]
  if (found === undefined || found.output?.attempt !== attempt || job.phase !== 'running')
    return ctx.note?.({ kind: 'taskReportIgnored' })
  found.fetchFailures++
  ctx.note?.({ kind: 'fetchFailureReceived', map, worker: found.output.worker })
  if (!gone && found.fetchFailures < MAX_FETCH_FAILURES) return
  const record = found.attempts[attempt] as TrackedTaskAttempt
  record.state = 'failed'
  const cause = { kind: 'outputUnavailable' } as const
  record.why = frozenCopyOfJobFailure(cause)
  const failure = findRepeatedFailure(found, cause)
  if (failure !== undefined) return endJob(m, job, failure, settings, ctx)
  loseOutput(job, map)
  ctx.note?.({ kind: 'unfetchableMapRequeued', map })
  notifyReducers(job, [map], ctx)
}

/**
 * Marks a worker dead and requeues its running tasks. Also requeues its finished map tasks, because their output was on
 * its local disk (OSDI 2004, section 3.3). The caller reports how the failure was detected.
 */
export function handleWorkerFailure(
  m: MapReduceMasterState,
  job: MapReduceJob,
  name: string,
  { lines }: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const w = m.workers[name] as TrackedWorker
  w.alive = false
  const requeued: string[] = []
  for (const id of [...w.maps, ...w.reduces]) {
    const { kind, task, attempt } = parseAttemptId(id)
    const found = findTaskOfJob(job, kind, task)
    const record = found?.attempts[attempt]
    if (found === undefined || record === undefined) continue
    endAttempt(m, found, record, 'lost', ctx)
    if (lines.reexecutesTasks && requeueTask(job, kind, task)) requeued.push(found.id)
  }
  if (lines.reexecutesTasks) requeued.push(...requeueLostMaps(m, job, ctx))
  if (requeued.length > 0) ctx.note?.({ kind: 'tasksRequeued', tasks: requeued })
}

/** Whether every reducer is done or has fetched all its input, so that the map outputs are no longer needed. */
export function isShuffleComplete(job: MapReduceJob): boolean {
  return job.reduces.every(
    ({ state, attempts }) => state === 'done' || attempts.some((record) => record.state === 'running' && record.copied),
  )
}

/** Requeues the map tasks whose output is on a dead worker, unless the shuffle is complete. */
function requeueLostMaps(m: MapReduceMasterState, job: MapReduceJob, ctx: MapReduceContext): string[] {
  if (isShuffleComplete(job)) return []
  const lost: number[] = []
  job.maps.forEach(({ output, attempts }, task) => {
    if (output === null || m.workers[output.worker]?.alive) return
    const record = attempts[output.attempt]
    if (record !== undefined) record.state = 'lost'
    lost.push(task)
  })
  for (const task of lost) loseOutput(job, task)
  notifyReducers(job, lost, ctx)
  return lost.map((task) => `m${task}`)
}

function loseOutput(job: MapReduceJob, task: number): void {
  const found = job.maps[task] as MapTask
  found.output = null
  found.state = 'waiting'
  found.fetchFailures = 0
  job.mapsDone--
  job.waitingMaps.unshift(task)
}

/** Puts a task back in the queue unless another attempt at it is running. Returns whether it was requeued. */
function requeueTask(job: MapReduceJob, kind: MapReduceTaskKind, task: number): boolean {
  const found = findTaskOfJob(job, kind, task) as MapReduceTask
  if (found.state !== 'running' || found.attempts.some(({ state }) => state === 'running')) return false
  found.state = 'waiting'
  if (kind === 'map') job.waitingMaps.unshift(task)
  else job.waitingReduces.unshift(task)
  return true
}

/** Sends the running reducers the new output locations of these map tasks, or reports that the outputs are lost. */
function notifyReducers(job: MapReduceJob, maps: readonly number[], ctx: MapReduceContext): void {
  if (maps.length === 0) return
  job.version++
  const { version } = job
  const notified = job.reduces.flatMap(({ id, attempts }, reduce) => {
    const copying = attempts.filter(({ state, copied }) => state === 'running' && !copied)
    for (const record of copying) {
      const attempt = formatAttemptId('reduce', reduce, record.attempt)
      const sources = maps.map((map) => outputLocation(job, map, reduce))
      ctx.send(record.worker, { kind: 'outputs', attempt, version, complete: false, sources })
    }
    return copying.length > 0 ? [id] : []
  })
  if (notified.length > 0) ctx.note?.({ kind: 'reducersNotified', reducers: notified })
}

/** Returns the current location of a reducer's partition of one map output. */
function outputLocation(job: MapReduceJob, map: number, reduce: number): MapOutputLocation {
  const task = job.maps[map] as MapTask
  return findMapOutputLocation(task, map, reduce) ?? { map, attempt: task.attempts.length - 1, worker: null, bytes: 0 }
}

/** Kills the remaining attempts at a task after one attempt has finished. */
function killOtherAttempts(m: MapReduceMasterState, task: MapReduceTask, ctx: MapReduceContext): void {
  for (const record of task.attempts) {
    if (record.state !== 'running') continue
    const attempt = idOfTrackedAttempt(task, record)
    endAttempt(m, task, record, 'killed', ctx)
    ctx.send(record.worker, { kind: 'kill', attempt })
    ctx.note?.({ kind: 'attemptKilled', attempt, worker: record.worker })
  }
}

/** Records the end of an attempt and frees its slot. */
function endAttempt(
  m: MapReduceMasterState,
  task: MapReduceTask,
  record: TrackedTaskAttempt,
  state: Exclude<TrackedTaskAttempt['state'], 'running'>,
  ctx: MapReduceContext,
): void {
  record.state = state
  ctx.reply(record.operation, { state })
  const id = idOfTrackedAttempt(task, record)
  const w = m.workers[record.worker] as TrackedWorker
  w.maps = withoutItem(w.maps, id)
  w.reduces = withoutItem(w.reduces, id)
}

/** Returns the failure that ends the job if the task has failed `MAX_FAILURES` times in this run of the job. */
function findRepeatedFailure({ id, attempts, earlier }: MapReduceTask, cause: JobFailure): JobFailure | undefined {
  const failed = attempts.slice(earlier).filter(({ state }) => state === 'failed')
  return failed.length < MAX_FAILURES ? undefined : { kind: 'taskFailed', task: id, times: MAX_FAILURES, cause }
}
