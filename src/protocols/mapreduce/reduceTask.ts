import { callSegment, changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { encodeFailure } from './failureCodes.ts'
import type { Failure } from './failures.ts'
import { checkReduceOutput } from './functions/outputLimit.ts'
import { FunctionError, orFailure } from './functions/sandbox.ts'
import { startWrite, stopWrite } from './hdfs/writer.ts'
import type { JobMessage } from './messages.ts'
import { formatOutputFile, stringLinesOf } from './outputFile.ts'
import { writeGroups, writePairs } from './pairs.ts'
import { reportFailure } from './reportFailure.ts'
import type { MapReduceContext, Settings } from './settings.ts'
import {
  attemptId,
  MASTER,
  type MapAttempt,
  type Partition,
  partName,
  type ReduceAttempt,
  type ReduceReport,
  type Source,
  type WorkerState,
} from './state.ts'
import { runReduce } from './wordCount.ts'
import { briefly, counted, formatTasks } from './words.ts'

type Received<K extends JobMessage['kind']> = Extract<JobMessage, { kind: K }>

/** Starts a reduce task that the master has assigned to this worker. */
export function startReduce(
  w: WorkerState,
  message: Received<'assignReduce'>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const { task, attempt, version, sources } = message
  const id = attemptId('reduce', task, attempt)
  if (Object.hasOwn(w.reduces, id)) {
    ctx.announce?.({
      routine: true,
      says: say`Worker ${nodeSegment(ctx.self)} ignores the assignment, because it has already started reducer ${task}`,
    })
    return
  }
  ctx.explain?.({
    line: 'reduce.for',
    value: counted(sources.length, 'map task'),
    says: say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`starts reducer ${task}`)}`,
  })
  const started: ReduceAttempt = {
    id,
    task,
    attempt,
    phase: 'copying',
    sources: sources.map(() => null),
    version,
    queue: [],
    fetching: null,
    stalled: [],
    copied: [],
    pieces: [],
    grouped: null,
    output: null,
    write: null,
    report: null,
    timer: null,
    why: null,
  }
  w.reduces[id] = started
  for (const source of sources) if (source !== null) note(started, source, ctx)
  copyNext(w, started, settings, ctx)
}

/** Handles the master's update about map outputs that are available or lost. */
export function hearOfOutputs(
  w: WorkerState,
  a: ReduceAttempt,
  message: Received<'outputs'>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  if (message.version <= a.version) {
    // Ignore an outdated update. It could mark an available output as lost, and the master would never send that
    // location again.
    ctx.announce?.({
      routine: true,
      says: say`Reducer ${a.task} on ${nodeSegment(ctx.self)} ignores these map output locations, because it already has newer ones`,
    })
    return
  }
  if (message.complete) a.version = message.version
  else if (message.version === a.version + 1) a.version = message.version
  if (a.phase !== 'copying') return
  for (const source of message.sources) note(a, source, ctx)
  const lost = message.sources.filter(({ worker }) => worker === null).map(({ map }) => `m${map}`)
  const there = message.sources.filter(({ worker }) => worker !== null).map(({ map }) => `m${map}`)
  ctx.explain?.({
    line: 'reduce.for',
    value: message.sources
      .map(({ map, worker }) => (worker === null ? `m${map} lost` : `m${map} on ${worker}`))
      .join(', '),
    says:
      there.length > 0
        ? say`Reducer ${a.task} on ${nodeSegment(ctx.self)} learns where to fetch the output of ${formatTasks(there)}`
        : say`Reducer ${a.task} on ${nodeSegment(ctx.self)} learns that the output of ${formatTasks(lost)} is lost`,
  })
  copyNext(w, a, settings, ctx)
}

/** Records the location of a map output, and queues the fetch. */
function note(a: ReduceAttempt, source: Source, ctx: MapReduceContext): void {
  const { map } = source
  if (a.copied.includes(map)) return
  a.sources[map] = { ...source }
  a.queue = a.queue.filter((queued) => queued !== map)
  a.stalled = a.stalled.filter((stalled) => stalled !== map)
  if (a.fetching?.map === map) stopFetching(a, ctx)
  if (source.worker === null) return
  if (source.bytes === 0) a.copied.push(map)
  else a.queue.push(map)
}

/**
 * Fetches the next partition, or starts sorting once all partitions are present. Partitions on the local disk are read
 * without a message.
 */
function copyNext(w: WorkerState, a: ReduceAttempt, settings: Settings, ctx: MapReduceContext): void {
  const localPieces: Partition[] = []
  while (a.phase === 'copying' && a.fetching === null && a.queue.length > 0) {
    const map = a.queue.shift() as number
    const { attempt, worker, bytes } = a.sources[map] as Source
    const piece = worker === ctx.self ? ownOutput(w, map, attempt)?.output[a.task] : undefined
    if (worker === null) continue
    if (piece !== undefined) {
      take(a, map, attempt, worker, piece)
      localPieces.push(piece)
      ctx.explain?.({ line: 'reduce.fetch', value: briefly(piece) })
    } else if (worker === ctx.self) {
      a.stalled.push(map)
      reportLoss(a, map, attempt, true, ctx)
    } else {
      const reducer = a.id
      a.fetching = { map, attempt, worker }
      ctx.send(worker, { kind: 'fetch', map, attempt, partition: a.task, reducer })
      a.timer = ctx.setTimer({ kind: 'noPiece', attempt: reducer }, settings.replyTimeout(bytes), 'foreground')
      ctx.explain?.({
        line: 'reduce.fetch',
        value: `m${map} on ${worker}`,
        sends: say`asks ${nodeSegment(worker)} for partition ${a.task} of map task ${map}`,
      })
    }
  }
  const [first] = localPieces
  if (first !== undefined)
    ctx.explain?.({
      says: say`It reads ${changeSegment(localPieces.length === 1 ? briefly(first) : `${localPieces.length} map outputs`)} from its local disk`,
    })
  const needed = settings.lines.skipsBarrier ? 1 : a.sources.length
  if (a.phase !== 'copying' || a.fetching !== null || a.copied.length < needed) return
  a.phase = 'sorting'
  const bytes = a.pieces.reduce((sum, piece) => sum + piece.bytes, 0)
  const duration_us = settings.reduceTime(bytes, w.speed / w.slow)
  a.timer = ctx.setTimer({ kind: 'worked', attempt: a.id }, duration_us, 'background')
  ctx.send(MASTER, { kind: 'copied', attempt: a.id })
  ctx.explain?.({
    line: 'reduce.sort',
    value: counted(bytes, 'byte'),
    says: say`It ${changeSegment('has all its input')} and starts to sort`,
  })
}

function ownOutput(w: WorkerState, map: number, attempt: number): MapAttempt | undefined {
  const id = attemptId('map', map, attempt)
  const own = Object.hasOwn(w.maps, id) ? w.maps[id] : undefined
  return own?.phase === 'done' ? own : undefined
}

function take(a: ReduceAttempt, map: number, attempt: number, worker: string, piece: Partition): void {
  a.copied.push(map)
  a.pieces.push({ map, attempt, worker, ...piece })
}

/** Sends a reducer its partition of a map output: step (5), the remote read. */
export function serveFetch(w: WorkerState, message: Received<'fetch'>, from: string, ctx: MapReduceContext): void {
  const { map, attempt, partition, reducer } = message
  const found = ownOutput(w, map, attempt)?.output[partition]
  const piece = found === undefined ? null : { ...found }
  ctx.send(from, { kind: 'piece', map, attempt, reducer, piece })
  ctx.explain?.({
    line: 'fetch.return',
    value: piece === null ? 'none' : counted(piece.records, 'pair'),
    says:
      piece === null
        ? say`Worker ${nodeSegment(ctx.self)} no longer has the output of map task ${map}`
        : say`Worker ${nodeSegment(ctx.self)} reads partition ${partition} of map task ${map}’s output from its local disk`,
    sends:
      piece === null
        ? say`reports this to reducer ${partition} on ${nodeSegment(from)}`
        : say`sends ${callSegment(briefly(piece))} to reducer ${partition} on ${nodeSegment(from)}`,
  })
}

export function receivePiece(
  w: WorkerState,
  a: ReduceAttempt,
  message: Received<'piece'>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const { map, attempt, piece } = message
  const { fetching } = a
  if (fetching?.map !== map || fetching.attempt !== attempt) {
    ctx.explain?.({
      says: say`Reducer ${a.task} on ${nodeSegment(ctx.self)} ignores the output of map task ${map}, because this reply arrived too late`,
    })
    return
  }
  const { worker } = fetching
  stopFetching(a, ctx)
  if (piece === null) {
    a.stalled.push(map)
    ctx.explain?.({
      says: say`Reducer ${a.task} on ${nodeSegment(ctx.self)} learns that worker ${nodeSegment(worker)} has lost its map output`,
    })
    reportLoss(a, map, attempt, true, ctx)
  } else {
    take(a, map, attempt, worker, piece)
    ctx.explain?.({
      line: 'reduce.fetch',
      value: counted(piece.records, 'pair'),
      says: say`Reducer ${a.task} on ${nodeSegment(ctx.self)} receives ${changeSegment(briefly(piece))} from map task ${map}`,
    })
  }
  copyNext(w, a, settings, ctx)
}

/** Handles a fetch timeout: reports it to the master, and continues with the other partitions. */
export function noPiece(w: WorkerState, a: ReduceAttempt, settings: Settings, ctx: MapReduceContext): void {
  if (a.fetching === null) return
  const { map, attempt, worker } = a.fetching
  a.fetching = null
  a.timer = null
  a.stalled.push(map)
  ctx.explain?.({
    says: say`Reducer ${a.task} on ${nodeSegment(ctx.self)} times out waiting for ${nodeSegment(worker)}`,
  })
  reportLoss(a, map, attempt, false, ctx)
  copyNext(w, a, settings, ctx)
}

/** Retries the failed fetches once nothing else is left to fetch. */
export function retryStalled(w: WorkerState, a: ReduceAttempt, settings: Settings, ctx: MapReduceContext): void {
  if (a.phase !== 'copying' || a.fetching !== null || a.stalled.length === 0) return
  a.queue.push(...a.stalled)
  a.stalled = []
  copyNext(w, a, settings, ctx)
}

function reportLoss(a: ReduceAttempt, map: number, attempt: number, gone: boolean, ctx: MapReduceContext): void {
  ctx.send(MASTER, { kind: 'fetchFailed', map, attempt, reducer: a.id, gone })
  ctx.explain?.({
    line: 'reduce.wait',
    value: `m${map} failed`,
    sends: say`reports to the ${nodeSegment(MASTER)} that the fetch from map task ${map} failed`,
  })
}

function stopFetching(a: ReduceAttempt, ctx: MapReduceContext): void {
  a.fetching = null
  if (a.timer !== null) ctx.cancelTimer(a.timer)
  a.timer = null
}

/**
 * Runs reduce on the fetched partitions. If sorting is disabled, each partition is reduced separately, so a key from
 * two map tasks appears twice.
 */
function reducePieces({ pieces, sources }: ReduceAttempt, { shape, lines }: Settings) {
  const whole = runReduce(pieces, sources.length, shape.own)
  if (lines.sorts) return whole
  const each = pieces.map((piece) => runReduce([piece], 1, shape.own))
  const output = each.flatMap((one) => one.output)
  const groups = each.flatMap((one) => one.groups)
  return { groups, output, report: { ...whole.report, outputRecords: output.length } }
}

/** Called when the computation time has elapsed. Sorts, reduces, and starts step (6), writing the output to HDFS. */
export function finishSort(a: ReduceAttempt, settings: Settings, ctx: MapReduceContext): void {
  a.timer = null
  const done = orFailure(() => checkReduceOutput(reducePieces(a, settings), settings))
  if (done instanceof FunctionError) return failReduce(a, done.failure, ctx)
  const { groups, output, report } = done
  a.phase = 'writing'
  a.grouped = writeGroups(groups)
  a.output = writePairs(output)
  a.report = { ...report, ...stringLinesOf(output) }
  ctx.explain?.({ line: 'reduce.sort', value: counted(groups.length, 'key') })
  ctx.explain?.({
    line: 'reduce.emit',
    value: briefly({ data: a.output, records: output.length }),
    says: say`Reducer ${a.task} on ${nodeSegment(ctx.self)} groups ${counted(report.inputRecords, 'pair')} by key and ${changeSegment(`reduces them to ${counted(output.length, 'pair')}`)}`,
  })
  a.write = startWrite(a.id, partName(a.task), formatOutputFile(output), settings, ctx)
}

/** Called after each event of the output write. Finishes or fails the attempt when the write ends. */
export function reduceGoesOn(a: ReduceAttempt, ctx: MapReduceContext): void {
  if (a.phase !== 'writing' || a.write === null) return
  if (a.write.phase === 'failed') return failReduce(a, a.write.why as Failure, ctx)
  if (a.write.phase !== 'done') return
  a.phase = 'done'
  ctx.explain?.({
    says: say`Worker ${nodeSegment(ctx.self)} has ${changeSegment(`written output file ${partName(a.task)}`)} to HDFS`,
  })
  reportReduce(a, ctx)
}

/** Reports to the master that the reduce task is done. The report is repeated if a ping still lists the attempt. */
export function reportReduce(a: ReduceAttempt, ctx: MapReduceContext): void {
  const { task, attempt } = a
  ctx.send(MASTER, { kind: 'reduceDone', task, attempt, report: { ...(a.report as ReduceReport) } })
  ctx.explain?.({
    line: 'reduce.done',
    value: `r${task}`,
    sends: say`tells the ${nodeSegment(MASTER)} that reducer ${task} is done`,
  })
}

function failReduce(a: ReduceAttempt, failure: Failure, ctx: MapReduceContext): void {
  stopReduce(a, ctx)
  a.phase = 'failed'
  a.why = encodeFailure(failure)
  reportFailure(a.id, a.why, ctx)
}

/** Stops a running reduce attempt that the master no longer needs. */
export function killReduce(a: ReduceAttempt, ctx: MapReduceContext): void {
  if (a.phase === 'failed' || a.phase === 'done') return
  stopReduce(a, ctx)
  a.phase = 'killed'
}

function stopReduce(a: ReduceAttempt, ctx: MapReduceContext): void {
  stopFetching(a, ctx)
  if (a.write !== null) stopWrite(a.write, ctx)
}
