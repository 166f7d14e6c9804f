import { changeSegment, nodeSegment, type Sentence, type StepExplanation, say } from '../../engine/kernel/role.ts'
import { PREVIEW_LINES } from './constants.ts'
import { encodeFailure } from './failureCodes.ts'
import type { Failure } from './failures.ts'
import { checkMapOutput } from './functions/outputLimit.ts'
import { FunctionError, orFailure } from './functions/sandbox.ts'
import { readOn, startRead, stopRead } from './hdfs/reader.ts'
import type { MapReduceMessage } from './messages.ts'
import { endsWithinRecord, recordsIn } from './records.ts'
import { reportFailure } from './reportFailure.ts'
import type { MapReduceContext, Settings } from './settings.ts'
import { attemptId, MASTER, type MapAttempt, type MapReport, type WorkerState } from './state.ts'
import { emittedOf, runMap } from './wordCount.ts'
import { counted, emittedText } from './words.ts'

/** The number of bytes that a map task requests at a time to finish its last record: Hadoop's `io.file.buffer.size`. */
const BUFFER_BYTES = 4096

/** Starts a map task that the master has assigned to this worker: step (3), read the input split. */
export function startMap(
  w: WorkerState,
  message: Extract<MapReduceMessage, { kind: 'assignMap' }>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const { task, attempt, split } = message
  const id = attemptId('map', task, attempt)
  if (Object.hasOwn(w.maps, id)) {
    ctx.announce?.({
      routine: true,
      says: say`Worker ${nodeSegment(ctx.self)} ignores the assignment, because it has already started map task ${task}`,
    })
    return
  }
  ctx.explain?.({
    line: 'map.read',
    value: `${split.length} B of ${split.file}`,
    says: say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`starts map task ${task}`)} on an input split of ${split.length} ${split.length === 1 ? 'byte' : 'bytes'}`,
  })
  const read = startRead(id, split.file, split.offset, split.offset + split.length, settings, ctx)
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
  mapGoesOn(w, started, settings, ctx)
}

/**
 * Called after each event of the attempt's read. Keeps reading to the end of the last record, then starts the map
 * phase.
 */
export function mapGoesOn(w: WorkerState, a: MapAttempt, settings: Settings, ctx: MapReduceContext): void {
  if (a.phase !== 'reading') return
  if (a.read.phase === 'failed') return failMap(a, a.read.why as Failure, ctx)
  if (a.read.phase !== 'done') return
  const { split } = a
  const end = split.offset + a.read.data.length
  const goesOn = settings.lines.finishesRecords && endsWithinRecord(split, a.read.data, settings.shape.map)
  if (goesOn) {
    ctx.explain?.({
      line: 'map.finish',
      value: 'the line continues',
      outcome: true,
      says: say`The split’s last line continues in the next block`,
    })
    const blockEnd = (Math.floor(end / settings.blockBytes) + 1) * settings.blockBytes
    readOn(a.read, Math.min(end + BUFFER_BYTES, blockEnd, split.fileBytes), settings, ctx)
    return
  }
  a.phase = 'mapping'
  const duration_us = settings.mapTime(a.read.data.length, w.speed / w.slow)
  a.timers = (['mapped', 'worked'] as const).map((kind) =>
    ctx.setTimer({ kind, attempt: a.id }, duration_us, 'background'),
  )
  ctx.explain?.({ line: 'map.map', value: `${a.read.data.length} B`, sends: say`starts running map()` })
}

/**
 * Narrates the pairs that map emits, before they are combined. The pairs are not stored, because they can be recomputed
 * from the input. A large text therefore needs no extra memory.
 */
export function emitPairs(a: MapAttempt, settings: Settings, ctx: MapReduceContext): void {
  a.phase = 'writing'
  ctx.explain?.(emitted(a, settings, ctx))
}

function emitted(a: MapAttempt, { shape }: Settings, ctx: MapReduceContext): StepExplanation {
  const records = recordsIn(a.split, a.read.data, shape.map)
  const pairs = orFailure(() => emittedOf(records.slice(0, PREVIEW_LINES.counted), shape, a.split.file).flat())
  if (pairs instanceof FunctionError) {
    return {
      line: 'map.map',
      says: say`Worker ${nodeSegment(ctx.self)} runs map task ${a.task}, but ${changeSegment('map() fails')}`,
    }
  }
  if (records.length > PREVIEW_LINES.counted) {
    const lines = counted(records.length, 'line')
    const first = emittedText(pairs.slice(0, 3))
    return {
      line: 'map.map',
      value: lines,
      says: say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`runs map() on ${lines}`)} for map task ${a.task} and emits ${first} …`,
    }
  }
  const says =
    pairs.length === 0
      ? say`Worker ${nodeSegment(ctx.self)} runs map task ${a.task}, which ${changeSegment('emits no pairs')}${records.length === 0 ? ', because no line starts in its input split' : ''}`
      : say`Map task ${a.task} on worker ${nodeSegment(ctx.self)} ${changeSegment(`emits ${counted(pairs.length, 'pair')}`)}: ${emittedText(pairs)}`
  return { line: 'map.map', value: counted(pairs.length, 'pair'), says }
}

/** Combines, partitions and sorts the pairs, and performs step (4), the local write. */
export function finishMap(a: MapAttempt, settings: Settings, ctx: MapReduceContext): void {
  const records = recordsIn(a.split, a.read.data, settings.shape.map)
  const done = orFailure(() => checkMapOutput(runMap(records, settings.shape, a.split.file), a.split, settings))
  if (done instanceof FunctionError) return failMap(a, done.failure, ctx)
  const { output, report } = done
  a.phase = 'done'
  a.output = output
  a.report = report
  const written = output.reduce((sum, partition) => sum + partition.records, 0)
  if (settings.shape.combiner)
    ctx.explain?.({ line: 'map.combine', value: `${report.outputRecords} → ${counted(written, 'pair')}` })
  ctx.explain?.({
    line: 'map.write',
    value: counted(written, 'pair'),
    says: wrote(report.outputRecords, written, settings, ctx),
  })
  reportMap(a, ctx)
}

/** Returns a sentence such as "Worker w1 combines 8 pairs into 3 and writes the result to its local disk". */
function wrote(emitted: number, written: number, settings: Settings, ctx: MapReduceContext): Sentence {
  if (emitted === 0)
    return say`Worker ${nodeSegment(ctx.self)} has no pairs, so it ${changeSegment('writes empty partitions')} to its local disk`
  if (!settings.shape.combiner) {
    return say`Worker ${nodeSegment(ctx.self)} partitions ${counted(written, 'pair')} by key and ${changeSegment('writes the partitions')} to its local disk`
  }
  if (written === emitted) {
    return say`Worker ${nodeSegment(ctx.self)} has no repeated keys to combine and ${changeSegment(`writes ${counted(written, 'pair')}`)} to its local disk`
  }
  return say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`combines ${counted(emitted, 'pair')} into ${written}`)} and writes the result to its local disk`
}

/** Reports to the master that the map task is done. The report is repeated if a ping still lists the attempt. */
export function reportMap(a: MapAttempt, ctx: MapReduceContext): void {
  const { task, attempt } = a
  ctx.send(MASTER, { kind: 'mapDone', task, attempt, report: copyOf(a.report as MapReport) })
  ctx.explain?.({
    line: 'map.done',
    value: `m${task}`,
    sends: say`tells the ${nodeSegment(MASTER)} that map task ${task} is done`,
  })
}

function failMap(a: MapAttempt, failure: Failure, ctx: MapReduceContext): void {
  stopMap(a, ctx)
  a.phase = 'failed'
  a.why = encodeFailure(failure)
  reportFailure(a.id, a.why, ctx)
}

/** Stops a running map attempt that the master no longer needs. */
export function killMap(a: MapAttempt, ctx: MapReduceContext): void {
  if (a.phase === 'failed' || a.phase === 'done') return
  stopMap(a, ctx)
  a.phase = 'killed'
}

function stopMap(a: MapAttempt, ctx: MapReduceContext): void {
  stopRead(a.read, ctx)
  for (const timer of a.timers) ctx.cancelTimer(timer)
}

function copyOf(report: MapReport): MapReport {
  return { ...report, partitions: report.partitions.map((partition) => ({ ...partition })) }
}
