import { changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { decodeFailure, encodeFailure, formatFailureCode } from './failureCodes.ts'
import { endJob } from './job.ts'
import type { JobMessage } from './messages.ts'
import { milestones } from './milestones.ts'
import type { MapReduceContext, Settings } from './settings.ts'
import type {
  AttemptId,
  AttemptRecord,
  Job,
  MapTask,
  MasterState,
  ReduceTask,
  Source,
  TaskKind,
  TrackedWorker,
} from './state.ts'
import { attemptId, taskOf } from './state.ts'
import { formatTask } from './taskNames.ts'
import { formatTasks } from './words.ts'

type Received<K extends JobMessage['kind']> = Extract<JobMessage, { kind: K }>

/** The job fails when this many attempts at one task have failed: Hadoop's `mapred.map.max.attempts`. */
const MAX_FAILURES = 4

/** A map task is re-executed after this many failed fetches of its output, counted over all reducers. */
const MAX_FETCH_FAILURES = 2

/** Handles a finished map attempt. The first attempt to finish wins, and its output stays on its worker's disk. */
export function mapDone(m: MasterState, job: Job, message: Received<'mapDone'>, ctx: MapReduceContext): void {
  const { task, attempt, report } = message
  const found = job.maps[task]
  const record = found?.attempts[attempt]
  if (found === undefined || record?.state !== 'running' || job.phase !== 'running') return notCounted(ctx)
  found.state = 'done'
  found.output = { worker: record.worker, attempt }
  found.report = { ...report, partitions: report.partitions.map((partition) => ({ ...partition })) }
  found.fetchFailures = 0
  job.mapsDone++
  job.mapTicks.sum += job.tick - record.startedTick
  job.mapTicks.count++
  end(m, record, attemptId('map', task, attempt), 'done', ctx)
  const isLast = job.mapsDone === job.maps.length
  if (isLast) job.barriers++
  ctx.explain?.({ line: 'done.first', value: `m${task}.${attempt}`, outcome: true })
  ctx.announce?.({
    line: 'done.keep',
    value: `m${task} on ${record.worker}`,
    says: isLast
      ? say`The ${nodeSegment(ctx.self)} learns that map task ${task} is done, ${changeSegment('ending the map phase')}`
      : say`The ${nodeSegment(ctx.self)} records that ${changeSegment(`map task ${task} is done`)} and that its output is on worker ${nodeSegment(record.worker)}`,
    ...(isLast ? { milestone: job.barriers > 1 ? milestones.mapsDoneAgain() : milestones.mapsDone() } : {}),
  })
  killOthers(m, found, 'map', task, ctx)
  announce(job, [task], ctx)
}

/** Handles a finished reduce attempt, whose output is now in HDFS. The first attempt to finish wins. */
export function reduceDone(
  m: MasterState,
  job: Job,
  message: Received<'reduceDone'>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const { task, attempt, report } = message
  const found = job.reduces[task]
  const record = found?.attempts[attempt]
  if (found === undefined || record?.state !== 'running' || job.phase !== 'running') return notCounted(ctx)
  found.state = 'done'
  found.winner = { worker: record.worker, attempt, report: { ...report } }
  job.reducesDone++
  job.reduceTicks.sum += job.tick - record.startedTick
  job.reduceTicks.count++
  end(m, record, attemptId('reduce', task, attempt), 'done', ctx)
  const isLast = job.reducesDone === job.reduces.length
  ctx.explain?.({ line: 'done.first', value: `r${task}.${attempt}`, outcome: true })
  ctx.announce?.({
    line: 'done.keep',
    value: `r${task}`,
    says: isLast
      ? say`The ${nodeSegment(ctx.self)} learns that reducer ${task} is done, ${changeSegment('ending the reduce phase')}`
      : say`The ${nodeSegment(ctx.self)} records that ${changeSegment(`reducer ${task} is done`)}`,
    ...(isLast ? {} : { milestone: milestones.reduceDone(task) }),
  })
  killOthers(m, found, 'reduce', task, ctx)
  if (isLast) endJob(m, job, null, settings, ctx)
}

/** Handles a failed attempt. The task is retried until it has failed `MAX_FAILURES` times. */
export function attemptFailed(
  m: MasterState,
  job: Job,
  message: Received<'attemptFailed'>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const { kind, task, attempt } = taskOf(message.attempt)
  const found = kind === 'map' ? job.maps[task] : job.reduces[task]
  const record = found?.attempts[attempt]
  if (found === undefined || record?.state !== 'running' || job.phase !== 'running') return notCounted(ctx)
  record.why = message.why
  end(m, record, message.attempt, 'failed', ctx)
  ctx.explain?.({
    line: 'tick.rerun',
    value: message.attempt,
    says: say`The ${nodeSegment(ctx.self)} learns that ${changeSegment(`an attempt at ${formatTask(message.attempt)} has failed`)}: ${formatFailureCode(message.why)}`,
  })
  if (failures(found) >= MAX_FAILURES) {
    const cause = decodeFailure(message.why)
    return endJob(m, job, { kind: 'taskFailed', task: found.id, times: MAX_FAILURES, cause }, settings, ctx)
  }
  waitAgain(job, kind, task)
  if (kind === 'reduce') runLostMapsAgain(m, job, ctx)
}

/** Handles a reducer's failed fetch. Re-executes the map task if its output is gone or fetches fail repeatedly. */
export function fetchFailed(
  m: MasterState,
  job: Job,
  message: Received<'fetchFailed'>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const { map, attempt, gone } = message
  const found = job.maps[map]
  if (found === undefined || found.output?.attempt !== attempt || job.phase !== 'running') return notCounted(ctx)
  found.fetchFailures++
  ctx.explain?.({
    says: say`The ${nodeSegment(ctx.self)} learns that the output of map task ${map} cannot be fetched from worker ${nodeSegment(found.output.worker)}`,
  })
  if (!gone && found.fetchFailures < MAX_FETCH_FAILURES) return
  const record = found.attempts[attempt] as AttemptRecord
  record.state = 'failed'
  const cause = { kind: 'outputUnavailable' } as const
  record.why = encodeFailure(cause)
  if (failures(found) >= MAX_FAILURES) {
    return endJob(m, job, { kind: 'taskFailed', task: found.id, times: MAX_FAILURES, cause }, settings, ctx)
  }
  loseOutput(job, map)
  ctx.explain?.({ line: 'tick.rerun', value: `m${map}`, says: say`It must ${changeSegment('re-execute')} the task` })
  announce(job, [map], ctx)
}

/**
 * Marks a worker dead and requeues its running tasks. Also requeues its finished map tasks, because their output was on
 * its local disk (OSDI 2004, section 3.3).
 */
export function workerLost(
  m: MasterState,
  job: Job,
  name: string,
  { lines, patience }: Settings,
  ctx: MapReduceContext,
): void {
  const w = m.workers[name] as TrackedWorker
  w.alive = false
  const hasTimedOut = job.tick - w.heard - 1 >= patience
  const again: string[] = []
  for (const id of [...w.maps, ...w.reduces]) {
    const { kind, task, attempt } = taskOf(id)
    const found = kind === 'map' ? job.maps[task] : job.reduces[task]
    const record = found?.attempts[attempt]
    if (found === undefined || record === undefined) continue
    end(m, record, id, 'lost', ctx)
    if (lines.reexecutesTasks && waitAgain(job, kind, task)) again.push(found.id)
  }
  ctx.announce?.({
    line: 'tick.lost',
    value: name,
    outcome: true,
    says: hasTimedOut
      ? say`The ${nodeSegment(ctx.self)} ${changeSegment(`marks worker ${name} dead`)} after missed heartbeats`
      : say`The ${nodeSegment(ctx.self)} learns that ${changeSegment(`worker ${name} has restarted`)}`,
    milestone: milestones.workerFailed(name),
  })
  if (lines.reexecutesTasks) again.push(...runLostMapsAgain(m, job, ctx))
  if (again.length === 0) return
  ctx.explain?.({
    line: 'tick.rerun',
    value: again.join(', '),
    says: say`It must ${changeSegment('re-execute')} ${formatTasks(again)}`,
  })
}

/** Whether every reducer is done or has fetched all its input, so that the map outputs are no longer needed. */
export function mayForgetOutputs(job: Job): boolean {
  return job.reduces.every(
    ({ state, attempts }) => state === 'done' || attempts.some((record) => record.state === 'running' && record.copied),
  )
}

/** Requeues the map tasks whose output is on a dead worker, unless the shuffle is complete. */
function runLostMapsAgain(m: MasterState, job: Job, ctx: MapReduceContext): string[] {
  if (mayForgetOutputs(job)) return []
  const lost: number[] = []
  job.maps.forEach(({ output, attempts }, task) => {
    if (output === null || m.workers[output.worker]?.alive) return
    const record = attempts[output.attempt]
    if (record !== undefined) record.state = 'lost'
    lost.push(task)
  })
  for (const task of lost) loseOutput(job, task)
  announce(job, lost, ctx)
  return lost.map((task) => `m${task}`)
}

function loseOutput(job: Job, task: number): void {
  const found = job.maps[task] as MapTask
  found.output = null
  found.state = 'waiting'
  found.fetchFailures = 0
  job.mapsDone--
  job.waitingMaps.unshift(task)
}

/** Puts a task back in the queue unless another attempt at it is running. Returns whether it was requeued. */
function waitAgain(job: Job, kind: TaskKind, task: number): boolean {
  const found = (kind === 'map' ? job.maps[task] : job.reduces[task]) as MapTask | ReduceTask
  if (found.state !== 'running' || found.attempts.some(({ state }) => state === 'running')) return false
  found.state = 'waiting'
  if (kind === 'map') job.waitingMaps.unshift(task)
  else job.waitingReduces.unshift(task)
  return true
}

/** Sends the running reducers the new output locations of these map tasks, or reports that the outputs are lost. */
function announce(job: Job, maps: readonly number[], ctx: MapReduceContext): void {
  if (maps.length === 0) return
  job.version++
  const { version } = job
  const told = job.reduces.flatMap(({ id, attempts }, reduce) => {
    const copying = attempts.filter(({ state, copied }) => state === 'running' && !copied)
    for (const record of copying) {
      const attempt = attemptId('reduce', reduce, record.attempt)
      const sources = maps.map((map) => sourceOf(job, map, reduce))
      ctx.send(record.worker, { kind: 'outputs', attempt, version, complete: false, sources })
    }
    return copying.length > 0 ? [id] : []
  })
  if (told.length > 0) {
    ctx.explain?.({ line: 'done.tell', value: told.join(', '), sends: say`notifies ${formatTasks(told)}` })
  }
}

/** Returns the current location of a reducer's partition of one map output. */
function sourceOf(job: Job, map: number, reduce: number): Source {
  const { output, report, attempts } = job.maps[map] as MapTask
  if (output === null || report === null) {
    return { map, attempt: attempts.length - 1, worker: null, bytes: 0 }
  }
  return { map, ...output, bytes: report.partitions[reduce]?.bytes ?? 0 }
}

/** Kills the remaining attempts at a task after one attempt has finished. */
function killOthers(
  m: MasterState,
  { attempts }: MapTask | ReduceTask,
  kind: TaskKind,
  task: number,
  ctx: MapReduceContext,
): void {
  for (const record of attempts) {
    if (record.state !== 'running') continue
    const attempt = attemptId(kind, task, record.attempt)
    end(m, record, attempt, 'killed', ctx)
    ctx.send(record.worker, { kind: 'kill', attempt })
    ctx.explain?.({
      line: 'done.kill',
      value: attempt,
      sends: say`kills the attempt on ${nodeSegment(record.worker)}`,
    })
  }
}

/** Records the end of an attempt and frees its slot. */
function end(
  m: MasterState,
  record: AttemptRecord,
  id: AttemptId,
  state: Exclude<AttemptRecord['state'], 'running'>,
  ctx: MapReduceContext,
): void {
  record.state = state
  ctx.reply(record.operation, { state })
  const w = m.workers[record.worker] as TrackedWorker
  w.maps = w.maps.filter((other) => other !== id)
  w.reduces = w.reduces.filter((other) => other !== id)
}

function failures({ attempts, earlier }: MapTask | ReduceTask): number {
  return attempts.slice(earlier).filter(({ state }) => state === 'failed').length
}

/** Ignores a duplicate or outdated task report. */
function notCounted(ctx: MapReduceContext): void {
  ctx.announce?.({
    line: 'done.first',
    outcome: false,
    value: 'first',
    routine: true,
    says: say`The ${nodeSegment(ctx.self)} ignores this task report, because it is a duplicate or out of date`,
  })
}
