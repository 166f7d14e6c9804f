import { changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { countersOf } from './counters.ts'
import { encodeFailure, formatFailureCode } from './failureCodes.ts'
import type { Failure } from './failures.ts'
import type { Described, FileBlocks, JobMessage } from './messages.ts'
import { milestones } from './milestones.ts'
import type { MapReduceContext, Settings } from './settings.ts'
import { splitRanges } from './splits.ts'
import {
  CLIENT,
  type Job,
  type MapTask,
  type MasterState,
  NAMENODE,
  type ReduceTask,
  type Split,
  type Task,
  type TaskId,
  type TrackedWorker,
} from './state.ts'
import { counted } from './words.ts'

/** Accepts a submitted job, and asks the namenode for the blocks of its input. */
export function startJob(
  m: MasterState,
  { run, files }: Extract<JobMessage, { kind: 'submit' }>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  ctx.send(CLIENT, { kind: 'submitted', run })
  const before = m.job
  if (before !== null && run <= before.run) {
    const isOver = before.phase === 'done' || before.phase === 'failed'
    if (isOver) ctx.send(CLIENT, { kind: 'jobEnded', run: before.run, why: before.why })
    ctx.explain?.({
      says: say`The ${nodeSegment(ctx.self)} has already accepted this job`,
      sends: isOver
        ? say`tells the ${nodeSegment(CLIENT)} how the job ended`
        : say`sends the ${nodeSegment(CLIENT)} another confirmation`,
    })
    return
  }
  ctx.send(NAMENODE, { kind: 'listBlocks', files: [...files] })
  m.job = {
    phase: 'splitting',
    why: null,
    run,
    files: [...files],
    operation: ctx.begin({ do: 'job' } satisfies Described),
    tick: 0,
    // Workers remember the attempts of a failed run, so attempt numbers continue from there.
    maps: before?.maps ?? [],
    reduces: before?.reduces ?? [],
    waitingMaps: [],
    waitingReduces: [],
    mapsDone: 0,
    reducesDone: 0,
    barriers: 0,
    mapTicks: { sum: 0, count: 0 },
    reduceTicks: { sum: 0, count: 0 },
    version: 0,
    tries: 0,
    timer: ctx.setTimer({ kind: 'noAnswer' }, settings.replyTimeout(0), 'foreground'),
  }
  ctx.explain?.({
    line: 'run.splits',
    value: counted(files.length, 'file'),
    says: say`The ${nodeSegment(ctx.self)} ${changeSegment('accepts the job')}`,
    sends: say`asks the ${nodeSegment(NAMENODE)} where the input blocks are stored`,
  })
}

/** Creates one map task per input split, and the reduce tasks, once the namenode has listed the input blocks. */
export function makeTasks(
  m: MasterState,
  job: Job,
  files: readonly FileBlocks[] | null,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  if (job.phase !== 'splitting') return
  stopWaiting(job, ctx)
  if (files === null) return endJob(m, job, { kind: 'inputMissing' }, settings, ctx)
  const { reducers } = settings.shape
  job.phase = 'running'
  job.tries = 0
  job.maps = splitsOf(files, settings).map((split, i): MapTask => {
    const task = newTask(`m${i}`, job.maps[i])
    return { ...task, split, output: null, report: null, fetchFailures: 0 }
  })
  job.reduces = Array.from(
    { length: reducers },
    (_, i): ReduceTask => ({ ...newTask(`r${i}`, job.reduces[i]), winner: null }),
  )
  job.waitingMaps = job.maps.map((_, i) => i)
  job.waitingReduces = job.reduces.map((_, i) => i)
  for (const w of Object.values(m.workers)) {
    // A worker that was marked dead during an earlier run may be alive again. The pings will tell.
    w.alive = true
    w.heard = 0
  }
  ctx.setTimer({ kind: 'tick' }, settings.heartbeat_us, 'background')
  ctx.explain?.({
    line: 'run.tasks',
    value: `M = ${job.maps.length}, R = ${reducers}`,
    says: say`The ${nodeSegment(ctx.self)} ${changeSegment(`creates ${counted(job.maps.length, 'map task')}`)}, one per input split, and ${counted(reducers, 'reducer')}`,
  })
}

/** @param previous the same task in an earlier, failed run of the job. */
function newTask(id: TaskId, before: Task | undefined): Task {
  const attempts = before?.attempts ?? []
  return { id, state: 'waiting', attempts, earlier: attempts.length }
}

function splitsOf(
  files: readonly FileBlocks[],
  { splitBytes, blockBytes }: Pick<Settings, 'splitBytes' | 'blockBytes'>,
): Split[] {
  return files.flatMap(({ file, blocks }) => {
    const fileBytes = blocks.reduce((sum, { bytes }) => sum + bytes, 0)
    return splitRanges(fileBytes, splitBytes).map(({ offset, length }): Split => {
      const hosts = blocks[Math.floor(offset / blockBytes)]?.hosts ?? []
      return { file, offset, length, fileBytes, hosts: [...hosts] }
    })
  })
}

/** Ends the job, kills the running attempts and notifies the client. `failure` is null if the job succeeded. */
export function endJob(
  m: MasterState,
  job: Job,
  failure: Failure | null,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const why = failure && encodeFailure(failure)
  stopWaiting(job, ctx)
  job.phase = why === null ? 'done' : 'failed'
  job.why = why
  job.tries = 0
  for (const { attempts } of [...job.maps, ...job.reduces]) {
    for (const record of attempts) {
      if (record.state !== 'running') continue
      record.state = 'killed'
      ctx.reply(record.operation, { state: 'killed' })
    }
  }
  for (const name of Object.keys(m.workers)) {
    const w = m.workers[name] as TrackedWorker
    for (const attempt of [...w.maps, ...w.reduces]) ctx.send(name, { kind: 'kill', attempt })
    w.maps = []
    w.reduces = []
  }
  ctx.reply(job.operation, { state: job.phase })
  ctx.send(CLIENT, { kind: 'jobEnded', run: job.run, why })
  job.timer = ctx.setTimer({ kind: 'noAnswer' }, settings.replyTimeout(0), 'foreground')
  ctx.announce?.({
    line: 'done.end',
    value: job.phase,
    ...(why === null
      ? {}
      : { says: say`The ${nodeSegment(ctx.self)} ${changeSegment('aborts the job')}: ${formatFailureCode(why)}` }),
    sends: say`tells the ${nodeSegment(CLIENT)} that the job ${why === null ? 'is done' : 'has failed'}`,
    milestone: failure === null ? milestones.jobDone() : milestones.jobFailed(),
  })
}

/** Handles the client's acknowledgment of the result, which is the last message of a job. */
export function closeJob(job: Job, ctx: MapReduceContext): void {
  const isLate = job.timer === null
  stopWaiting(job, ctx)
  const { REDUCE_OUTPUT_RECORDS, SHUFFLED_BYTES } = countersOf(
    [],
    job.reduces.flatMap(({ winner }) => winner?.report ?? []),
  )
  ctx.announce?.({
    ...(isLate ? { routine: true } : {}),
    says:
      job.why === null
        ? say`The ${nodeSegment(ctx.self)} has finished the job. The shuffle moved ${counted(SHUFFLED_BYTES, 'byte')}, and the output has ${counted(REDUCE_OUTPUT_RECORDS, 'key')}`
        : say`The ${nodeSegment(ctx.self)} has ended the job, which failed: ${formatFailureCode(job.why)}`,
  })
}

function stopWaiting(job: Job, ctx: MapReduceContext): void {
  if (job.timer !== null) ctx.cancelTimer(job.timer)
  job.timer = null
}
