// The steps in which a task of a prerecorded Hadoop Streaming job differs from an ordinary task: it writes prerecorded
// output instead of computing it.

import { startFileWrite } from '../../hdfs/client/writer.ts'
import { serializeKeysWithValues, serializePairs } from '../data/pairs.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import { type MapAttempt, nameOfOutputFile, type ReduceAttempt } from '../state.ts'
import { prerecordedOutputFileContents, replayReduceTask } from './replay.ts'
import type { PrerecordedJob } from './schema.ts'

/** In a job without reducers, each map task writes its own output file to HDFS. */
export function startWritingMapOutputFile(
  job: PrerecordedJob,
  a: MapAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  ctx.note?.({ kind: 'mapOutputFileStarted', task: a.task, lineCount: a.report?.outputRecords ?? 0 })
  const file = nameOfOutputFile(a.task, settings.chain)
  a.write = startFileWrite(a.id, file, prerecordedOutputFileContents(job, a.task), settings, ctx)
}

/** Sorts the fetched pairs as in the real job, and starts to write the prerecorded output to HDFS. */
export function replayReducer(
  job: PrerecordedJob,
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
  const file = nameOfOutputFile(a.task, settings.chain)
  a.write = startFileWrite(a.id, file, prerecordedOutputFileContents(job, a.task), settings, ctx)
}
