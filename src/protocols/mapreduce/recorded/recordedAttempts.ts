// The steps of a task attempt that differ in a recorded job. The narration says only what the recording shows.

import { changedValueInSentence, nodeInSentence, type StepExplanation, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { startFileWrite } from '../../hdfs/client/writer.ts'
import { serializeKeysWithValues, serializePairs } from '../data/pairs.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import { type MapAttempt, nameOfOutputFile, type ReduceAttempt } from '../state.ts'
import { formatEmittedPairs } from '../text/phrases.ts'
import { recordedMapperOutput, recordedOutputFile, replayReduceTask } from './replay.ts'
import type { RecordedJob } from './schema.ts'

export function explainRecordedMapper(job: RecordedJob, { task }: MapAttempt, ctx: MapReduceContext): StepExplanation {
  const pairs = recordedMapperOutput(job, task)
  const count = formatCount(pairs.length, 'pair')
  const list = pairs.length === 0 ? '' : `: ${formatEmittedPairs(pairs)}`
  return {
    line: 'map.map',
    value: count,
    says: say`The mapper of map task ${task} on worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`emits ${count}`)}${list}`,
  }
}

/** In a job without reducers, each map task writes its own output file to HDFS. */
export function startMapOutputFile(
  job: RecordedJob,
  a: MapAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  ctx.explain?.({
    line: 'map.write',
    value: formatCount(a.report?.outputRecords ?? 0, 'line'),
    says: say`The job has no reducers, so worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`writes the output of map task ${a.task} to HDFS`)}`,
  })
  a.write = startFileWrite(a.id, nameOfOutputFile(a.task), recordedOutputFile(job, a.task), settings, ctx)
}

/** Sorts the fetched pairs into the recorded order, and starts to write the recorded output to HDFS. */
export function replayReducer(
  job: RecordedJob,
  a: ReduceAttempt,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const { groups, output, report } = replayReduceTask(job, a.task, a.pieces)
  a.phase = 'writing'
  a.grouped = serializeKeysWithValues(groups)
  a.output = serializePairs(output)
  a.report = report
  const lines = formatCount(output.length, 'line')
  ctx.explain?.({ line: 'reduce.sort', value: formatCount(groups.length, 'key') })
  ctx.explain?.({
    line: 'reduce.emit',
    value: lines,
    says: say`Reducer ${a.task} on ${nodeInSentence(ctx.self)} reads ${formatCount(report.inputRecords, 'sorted pair')} and ${changedValueInSentence(`outputs ${lines}`)}`,
  })
  a.write = startFileWrite(a.id, nameOfOutputFile(a.task), recordedOutputFile(job, a.task), settings, ctx)
}
