import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { hdfsBytesOfJob } from '../chain/files.ts'
import { findExceededChainLimit } from '../chain/limits.ts'
import { clearTimer } from '../clearTimer.ts'
import { hadoopTaskCounters } from '../counters.ts'
import type { FileBlockLocations, JobMessage, MapReduceOperation } from '../messages.ts'
import { mapReduceMilestones } from '../milestones.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import {
  type InputSplit,
  MAPREDUCE_CLIENT,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTask,
  type MapReduceTaskId,
  type MapTask,
  NAMENODE,
  type ReduceTask,
  type TrackedWorker,
} from '../state.ts'
import { failureInChain, formatJobFailure, freezeFailure, type JobFailure } from '../text/failures.ts'
import { formatJobInChain } from '../text/phrases.ts'

/** Accepts a submitted job, and asks the namenode for the blocks of its input. */
export function onJobSubmitted(
  m: MapReduceMasterState,
  { run, files }: Extract<JobMessage, { kind: 'submit' }>,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  ctx.send(MAPREDUCE_CLIENT, { kind: 'submitted', run })
  const { chain } = settings
  const previous = m.job
  if (previous !== null && run <= previous.run) {
    const isOver = previous.phase === 'done' || previous.phase === 'failed'
    if (isOver) ctx.send(MAPREDUCE_CLIENT, { kind: 'jobEnded', run: previous.run, why: previous.why })
    ctx.explain?.({
      says: say`The ${nodeInSentence(ctx.self)} has already accepted this job`,
      sends: isOver
        ? say`tells the ${nodeInSentence(MAPREDUCE_CLIENT)} how the job ended`
        : say`sends the ${nodeInSentence(MAPREDUCE_CLIENT)} another confirmation`,
    })
    return
  }
  ctx.send(NAMENODE, { kind: 'listBlocks', files: [...files] })
  m.job = {
    phase: 'splitting',
    why: null,
    run,
    ...(chain === undefined ? {} : { chain: { ...chain } }),
    files: [...files],
    operation: ctx.begin({ do: 'job' } satisfies MapReduceOperation),
    tick: 0,
    // Keep the tasks of the failed run, so that new attempts get new numbers. A worker would ignore an attempt whose
    // number it has already seen.
    maps: previous?.maps ?? [],
    reduces: previous?.reduces ?? [],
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
    value: formatCount(files.length, 'file'),
    says: say`The ${nodeInSentence(ctx.self)} ${changedValueInSentence(`accepts ${formatJobInChain(chain)}`)}`,
    sends: say`asks the ${nodeInSentence(NAMENODE)} where the input blocks are stored`,
  })
}

/** Creates one map task per input split, and the reduce tasks, once the namenode has listed the input blocks. */
export function createJobTasks(
  m: MapReduceMasterState,
  job: MapReduceJob,
  files: readonly FileBlockLocations[] | null,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  if (job.phase !== 'splitting') return
  clearTimer(job, ctx)
  if (files === null) return endJob(m, job, { kind: 'inputMissing' }, settings, ctx)
  const { reducers } = settings.shape
  const { chain } = job
  const exceeded = chain && findExceededChainLimit(files.map(sizeOfFile), { ...settings, ...chain, reducers })
  if (exceeded !== undefined) return endJob(m, job, exceeded, settings, ctx)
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
    if (chain === undefined) w.alive = true
    w.heard = 0
  }
  if (m.isPinging !== true) ctx.setTimer({ kind: 'tick' }, settings.heartbeat_us, 'background')
  if (chain !== undefined) m.isPinging = true
  const note = { line: 'run.tasks', value: `M = ${job.maps.length}, R = ${reducers}` }
  if (chain !== undefined && chain.job > 1) {
    const bytes = files.reduce((sum, file) => sum + sizeOfFile(file), 0)
    ctx.announce?.({
      ...note,
      says: say`The ${nodeInSentence(ctx.self)} creates ${formatCount(job.maps.length, 'map task')} to ${changedValueInSentence(`read ${formatCount(bytes, 'byte')} back from HDFS`)}, because job ${chain.job - 1} kept no data in memory`,
      milestone: mapReduceMilestones.chainedJobStarts(chain.job),
    })
    return
  }
  ctx.explain?.({
    ...note,
    says: say`The ${nodeInSentence(ctx.self)} ${changedValueInSentence(`creates ${formatCount(job.maps.length, 'map task')}`)}, one per input split, and ${formatCount(reducers, 'reducer')}`,
  })
}

/** @param previous the same task in an earlier, failed run of the job. */
function newTask(id: MapReduceTaskId, previous: MapReduceTask | undefined): MapReduceTask {
  const attempts = previous?.attempts ?? []
  return { id, state: 'waiting', attempts, earlier: attempts.length }
}

const sizeOfFile = ({ blocks }: FileBlockLocations): number => blocks.reduce((sum, { bytes }) => sum + bytes, 0)

function splitsOf(
  files: readonly FileBlockLocations[],
  { splitBytes, blockBytes }: Pick<MapReduceSettings, 'splitBytes' | 'blockBytes'>,
): InputSplit[] {
  return files.flatMap(({ file, blocks }) => {
    const fileBytes = sizeOfFile({ file, blocks })
    return inputSplitRanges(fileBytes, splitBytes).map(({ offset, length }): InputSplit => {
      const hosts = blocks[Math.floor(offset / blockBytes)]?.hosts ?? []
      return { file, offset, length, fileBytes, hosts: [...hosts] }
    })
  })
}

/** Ends the job, kills the running attempts and notifies the client. `failure` is null if the job succeeded. */
export function endJob(
  m: MapReduceMasterState,
  job: MapReduceJob,
  failure: JobFailure | null,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const why = failure && freezeFailure(failureInChain(failure, job.chain))
  clearTimer(job, ctx)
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
  ctx.send(MAPREDUCE_CLIENT, { kind: 'jobEnded', run: job.run, why })
  job.timer = ctx.setTimer({ kind: 'noAnswer' }, settings.replyTimeout(0), 'foreground')
  ctx.announce?.({
    line: 'done.end',
    value: job.phase,
    ...(why === null
      ? {}
      : {
          says: say`The ${nodeInSentence(ctx.self)} ${changedValueInSentence('aborts the job')}: ${formatJobFailure(why)}`,
        }),
    sends: say`tells the ${nodeInSentence(MAPREDUCE_CLIENT)} that ${formatJobInChain(job.chain)} ${why === null ? 'is done' : 'has failed'}`,
    milestone: failure === null ? jobDoneMilestone(job) : mapReduceMilestones.jobFailed(),
  })
}

const jobDoneMilestone = ({ chain }: MapReduceJob) =>
  chain === undefined ? mapReduceMilestones.jobDone() : mapReduceMilestones.chainedJobDone(chain.job)

/** Handles the client's acknowledgment of the result, which is the last message of a job. */
export function onJobEndAcknowledged(job: MapReduceJob, { shape }: MapReduceSettings, ctx: MapReduceContext): void {
  const isLate = job.timer === null
  clearTimer(job, ctx)
  if (job.chain !== undefined && job.why === null) {
    const { read, written } = hdfsBytesOfJob(job)
    ctx.announce?.({
      ...(isLate ? { routine: true } : {}),
      says: say`The ${nodeInSentence(ctx.self)} has finished ${formatJobInChain(job.chain)}, which read ${formatCount(read, 'byte')} from HDFS and wrote ${formatCount(written, 'byte')} to HDFS`,
    })
    return
  }
  // A user's reducer may write several rows with the same key.
  const rowNoun = shape.own === undefined && shape.recorded === undefined ? 'key' : 'row'
  const { REDUCE_OUTPUT_RECORDS, SHUFFLED_BYTES } = hadoopTaskCounters(
    [],
    job.reduces.flatMap(({ winner }) => winner?.report ?? []),
  )
  ctx.announce?.({
    ...(isLate ? { routine: true } : {}),
    says:
      job.why === null && job.reduces.length === 0
        ? say`The ${nodeInSentence(ctx.self)} has finished the job. It had no reducers, so no data was shuffled`
        : job.why === null
          ? say`The ${nodeInSentence(ctx.self)} has finished the job. The shuffle moved ${formatCount(SHUFFLED_BYTES, 'byte')}, and the output has ${formatCount(REDUCE_OUTPUT_RECORDS, rowNoun)}`
          : say`The ${nodeInSentence(ctx.self)} has ended the job, which failed: ${formatJobFailure(job.why)}`,
  })
}
