// The steps in which a task of a prerecorded Hadoop Streaming job differs from an ordinary task: it writes prerecorded
// output instead of computing it.

import { startFileWrite } from '../../hdfs/client/writer.ts'
import { serializeKeysWithValues, serializePairs } from '../data/pairs.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import {
  hdfsClientIdOfAttempt,
  type MapAttempt,
  type MapReduceWorkerState,
  nameOfOutputFile,
  type ReduceAttempt,
} from '../state.ts'
import { prerecordedOutputFileContents, replayReduceTask } from './replay.ts'
import type { PrerecordedJob } from './schema.ts'

/** In a job without reducers, each map task writes its own output file to HDFS. */
export function startWritingMapOutputFile(
  job: PrerecordedJob,
  w: MapReduceWorkerState,
  a: MapAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  ctx.note?.({ kind: 'mapOutputFileStarted', task: a.task, lineCount: a.report?.outputRecords ?? 0 })
  startWritingOutputFile(job, w, a, settings, ctx)
}

/** Sorts the fetched pairs as in the real job, and starts to write the prerecorded output to HDFS. */
export function replayReducer(
  job: PrerecordedJob,
  w: MapReduceWorkerState,
  a: ReduceAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const { groups, output, report } = replayReduceTask(job, a.task, a.pieces)
  a.phase = 'writing'
  a.grouped = serializeKeysWithValues(groups)
  a.output = serializePairs(output)
  a.report = report
  ctx.note?.({
    kind: 'recordedReducerRan',
    task: a.task,
    keyCount: groups.length,
    inputRecords: report.inputRecords,
    lineCount: output.length,
  })
  startWritingOutputFile(job, w, a, settings, ctx)
}

function startWritingOutputFile(
  job: PrerecordedJob,
  w: MapReduceWorkerState,
  a: MapAttempt | ReduceAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const { chain } = settings
  const data = prerecordedOutputFileContents(job, a.task)
  if (chain !== undefined && a.report !== null) a.report = { ...a.report, writtenBytes: data.length }
  a.write = startFileWrite(hdfsClientIdOfAttempt(a.id, w.chain), nameOfOutputFile(a.task, chain), data, settings, ctx)
  if (chain !== undefined && chain.job < chain.jobCount)
    ctx.note?.({ kind: 'outputWrittenForNextJob', nextJob: chain.job + 1 })
}
