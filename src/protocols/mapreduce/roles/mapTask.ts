import { isLastRecordIncomplete, readRecordsOfSplit } from '../../../engine/input/recordReader.ts'
import {
  changedValueInSentence,
  nodeInSentence,
  type Sentence,
  type StepExplanation,
  say,
} from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { extendFileRead, startFileRead, stopFileRead } from '../../hdfs/client/reader.ts'
import { stopFileWrite } from '../../hdfs/client/writer.ts'
import { contentsOfFileData } from '../../hdfs/fileData.ts'
import { PREVIEW_LINE_LIMITS } from '../constants.ts'
import { executeMapTask, mapEachRecord } from '../data/taskExecution.ts'
import type { MapReduceMessage } from '../messages.ts'
import { mapReduceMilestones } from '../milestones.ts'
import { explainRecordedMapper, startMapOutputFile } from '../recorded/recordedAttempts.ts'
import { replayMapTask } from '../recorded/replay.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import {
  formatAttemptId,
  hdfsUserIdOfAttempt,
  MAPREDUCE_MASTER,
  type MapAttempt,
  type MapReduceWorkerState,
  type MapTaskReport,
} from '../state.ts'
import { freezeFailure, type JobFailure } from '../text/failures.ts'
import { formatEmittedPairs } from '../text/phrases.ts'
import { checkMapOutputSize } from '../user-functions/outputLimit.ts'
import { catchUserFunctionError, UserFunctionError } from '../user-functions/sandbox.ts'
import { reportAttemptFailure } from './reportAttemptFailure.ts'

/** The number of bytes that a map task requests at a time to finish its last record: Hadoop's `io.file.buffer.size`. */
const BUFFER_BYTES = 4096

/**
 * Starts a map task that the master has assigned to this worker. The task first reads its input split (step 3 in figure
 * 1 of the MapReduce paper).
 */
export function startMapAttempt(
  w: MapReduceWorkerState,
  message: Extract<MapReduceMessage, { kind: 'assignMap' }>,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const { task, attempt, split } = message
  const id = formatAttemptId('map', task, attempt)
  if (Object.hasOwn(w.maps, id)) {
    ctx.announce?.({
      routine: true,
      says: say`Worker ${nodeInSentence(ctx.self)} ignores the assignment, because it has already started map task ${task}`,
    })
    return
  }
  ctx.explain?.({
    line: 'map.read',
    value: `${split.length} B of ${split.file}`,
    says: say`Worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`starts map task ${task}`)} on an input split of ${split.length} ${split.length === 1 ? 'byte' : 'bytes'}`,
  })
  const read = startFileRead(
    hdfsUserIdOfAttempt(id, w.chain),
    split.file,
    split.offset,
    split.offset + split.length,
    settings,
    ctx,
  )
  const started: MapAttempt = {
    id,
    task,
    attempt,
    split: { ...split, hosts: [...split.hosts] },
    phase: 'reading',
    read,
    output: [],
    report: null,
    timers: [],
    why: null,
  }
  w.maps[id] = started
  continueMapAttempt(w, started, settings, ctx)
}

/**
 * Called after each message or timeout while the attempt reads its input split. Keeps reading to the end of the last
 * line, and then starts the map function.
 */
export function continueMapAttempt(
  w: MapReduceWorkerState,
  a: MapAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  if (a.phase !== 'reading') return
  if (a.read.phase === 'failed') return failMap(a, a.read.why as JobFailure, ctx)
  if (a.read.phase !== 'done') return
  const { split } = a
  const end = split.offset + a.read.data.length
  const needsMoreData =
    settings.lines.finishesRecords && isLastRecordIncomplete(split, contentsOfFileData(a.read.data), settings.shape.map)
  if (needsMoreData) {
    ctx.explain?.({
      line: 'map.finish',
      value: 'the line continues',
      outcome: true,
      says: say`The split’s last line continues in the next block`,
    })
    const blockEnd = (Math.floor(end / settings.blockBytes) + 1) * settings.blockBytes
    extendFileRead(a.read, Math.min(end + BUFFER_BYTES, blockEnd, split.fileBytes), settings, ctx)
    return
  }
  a.phase = 'mapping'
  const duration_us = settings.mapTime(a.read.data.length, w.speed / w.slow)
  a.timers = (['mapped', 'worked'] as const).map((kind) =>
    ctx.setTimer({ kind, attempt: a.id }, duration_us, 'background'),
  )
  ctx.explain?.({
    line: 'map.map',
    value: `${a.read.data.length} B`,
    sends: settings.shape.recorded ? say`starts the mapper` : say`starts running map()`,
  })
}

/**
 * Narrates the pairs that map emits, before they are combined. The pairs are not stored, because they can be recomputed
 * from the input. A large text therefore needs no extra memory.
 */
export function narratePairsEmittedByMap(a: MapAttempt, settings: MapReduceSettings, ctx: MapReduceContext): void {
  a.phase = 'writing'
  const { recorded } = settings.shape
  ctx.explain?.(recorded ? explainRecordedMapper(recorded, a, ctx) : explainEmittedPairs(a, settings, ctx))
  if (recorded) ctx.announce?.({ milestone: mapReduceMilestones.mapperRan(a.task) })
}

function explainEmittedPairs(a: MapAttempt, { shape }: MapReduceSettings, ctx: MapReduceContext): StepExplanation {
  const records = readRecordsOfSplit(a.split, contentsOfFileData(a.read.data), shape.map)
  const pairs = catchUserFunctionError(() =>
    mapEachRecord(records.slice(0, PREVIEW_LINE_LIMITS.counted), shape, a.split.file).flat(),
  )
  if (pairs instanceof UserFunctionError) {
    return {
      line: 'map.map',
      says: say`Worker ${nodeInSentence(ctx.self)} runs map task ${a.task}, but ${changedValueInSentence('map() fails')}`,
    }
  }
  if (records.length > PREVIEW_LINE_LIMITS.counted) {
    const lines = formatCount(records.length, 'line')
    const first = formatEmittedPairs(pairs.slice(0, 3))
    return {
      line: 'map.map',
      value: lines,
      says: say`Worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`runs map() on ${lines}`)} for map task ${a.task} and emits ${first} …`,
    }
  }
  const says =
    pairs.length === 0
      ? say`Worker ${nodeInSentence(ctx.self)} runs map task ${a.task}, which ${changedValueInSentence('emits no pairs')}${records.length === 0 ? ', because no line starts in its input split' : ''}`
      : say`Map task ${a.task} on worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`emits ${formatCount(pairs.length, 'pair')}`)}: ${formatEmittedPairs(pairs)}`
  return { line: 'map.map', value: formatCount(pairs.length, 'pair'), says }
}

/**
 * Combines, partitions and sorts the pairs, and writes them to the local disk (step 4 in figure 1 of the MapReduce
 * paper).
 */
export function finishMapAttempt(a: MapAttempt, settings: MapReduceSettings, ctx: MapReduceContext): void {
  const records = readRecordsOfSplit(a.split, contentsOfFileData(a.read.data), settings.shape.map)
  const { recorded } = settings.shape
  const done = catchUserFunctionError(() =>
    recorded
      ? replayMapTask(recorded, a.task, records.length)
      : checkMapOutputSize(executeMapTask(records, settings.shape, a.split.file), a.split, settings),
  )
  if (done instanceof UserFunctionError) return failMap(a, done.failure, ctx)
  const { output, report } = done
  a.output = output
  a.report = report
  if (recorded?.reduces.length === 0) {
    startMapOutputFile(recorded, a, settings, ctx)
    return continueMapOutputFile(a, ctx)
  }
  a.phase = 'done'
  const written = output.reduce((sum, partition) => sum + partition.records, 0)
  if (settings.shape.combiner)
    ctx.explain?.({ line: 'map.combine', value: `${report.outputRecords} → ${formatCount(written, 'pair')}` })
  ctx.explain?.({
    line: 'map.write',
    value: formatCount(written, 'pair'),
    says: describeLocalWrite(report.outputRecords, written, settings, ctx),
  })
  if (recorded) ctx.announce?.({ milestone: mapReduceMilestones.mapOutputWritten(a.task) })
  reportMapDone(a, ctx)
}

/** In a job without reducers, called after each message or timeout while the attempt writes its output file. */
export function continueMapOutputFile(a: MapAttempt, ctx: MapReduceContext): void {
  if (a.write?.phase === 'failed') return failMap(a, a.write.why as JobFailure, ctx)
  if (a.write?.phase !== 'done') return
  a.phase = 'done'
  ctx.explain?.({
    says: say`Worker ${nodeInSentence(ctx.self)} has ${changedValueInSentence(`written output file ${a.task}`)} to HDFS`,
  })
  reportMapDone(a, ctx)
}

/** Returns a sentence such as "Worker w1 combines 8 pairs into 3 and writes the result to its local disk". */
function describeLocalWrite(
  emitted: number,
  written: number,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): Sentence {
  if (emitted === 0)
    return say`Worker ${nodeInSentence(ctx.self)} has no pairs, so it ${changedValueInSentence('writes empty partitions')} to its local disk`
  if (!settings.shape.combiner) {
    return say`Worker ${nodeInSentence(ctx.self)} partitions ${formatCount(written, 'pair')} ${settings.shape.own?.partition !== undefined && settings.shape.reducers > 1 ? 'with partition()' : 'by key'} and ${changedValueInSentence('writes the partitions')} to its local disk`
  }
  // A user's combiner can emit several pairs for a key, so an unchanged count does not mean that no key is repeated.
  if (written === emitted && settings.shape.own?.combine?.includes('emit')) {
    return say`Worker ${nodeInSentence(ctx.self)} runs the combiner, which drops no pairs, and ${changedValueInSentence(`writes ${formatCount(written, 'pair')}`)} to its local disk`
  }
  if (written === emitted && settings.shape.recorded === undefined) {
    return say`Worker ${nodeInSentence(ctx.self)} has no repeated keys to combine and ${changedValueInSentence(`writes ${formatCount(written, 'pair')}`)} to its local disk`
  }
  return say`Worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`combines ${formatCount(emitted, 'pair')} into ${written}`)} and writes the result to its local disk`
}

/**
 * Reports to the master that the map task is done. If a later ping shows that the master still thinks the attempt is
 * running, the worker sends the report again.
 */
export function reportMapDone(a: MapAttempt, ctx: MapReduceContext): void {
  const { task, attempt } = a
  ctx.send(MAPREDUCE_MASTER, { kind: 'mapDone', task, attempt, report: cloneReport(a.report as MapTaskReport) })
  ctx.explain?.({
    line: 'map.done',
    value: `m${task}`,
    sends: say`tells the ${nodeInSentence(MAPREDUCE_MASTER)} that map task ${task} is done`,
  })
}

function failMap(a: MapAttempt, failure: JobFailure, ctx: MapReduceContext): void {
  stopMap(a, ctx)
  a.phase = 'failed'
  a.why = freezeFailure(failure)
  reportAttemptFailure(a.id, a.why, ctx)
}

/** Stops a running map attempt that the master no longer needs. */
export function killMapAttempt(a: MapAttempt, ctx: MapReduceContext): void {
  if (a.phase === 'failed' || a.phase === 'done') return
  stopMap(a, ctx)
  a.phase = 'killed'
}

function stopMap(a: MapAttempt, ctx: MapReduceContext): void {
  stopFileRead(a.read, ctx)
  if (a.write !== undefined) stopFileWrite(a.write, ctx)
  for (const timer of a.timers) ctx.cancelTimer(timer)
}

function cloneReport(report: MapTaskReport): MapTaskReport {
  return { ...report, partitions: report.partitions.map((partition) => ({ ...partition })) }
}
