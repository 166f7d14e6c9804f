// Replays a recorded job: a task's recorded output takes the place of running its command.

import type { ByteString } from '../../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { STRING_TYPE_PREFIX } from '../data/byteStrings.ts'
import { sumOverItems } from '../data/collections.ts'
import {
  type KeyWithValues,
  PARTITION_FILE_OVERHEAD_BYTES,
  payloadSizeOfPair,
  serializedSizeOfPair,
  serializePairs,
  sizeOfPairInPartitionFile,
} from '../data/pairs.ts'
import type { KeyValuePair, MapOutputPartition, MapTaskReport, ReduceTaskReport, ValueOfPair } from '../state.ts'
import type { RecordedJob, RecordedMapTask, RecordedPair, RecordedReduceTask } from './schema.ts'
import { partitionRecordedMapOutput } from './shuffle.ts'

/** In the simulator's messages, the first tab ends the key. So a tab inside a key is written and shown as `\t`. */
export const escapeRecordedKey = (key: string): string => key.replaceAll('\t', '\\t')

/** Hadoop Streaming treats every value as text, even if it looks like a number. */
const toTextPair = ([key, value]: RecordedPair): KeyValuePair => [
  encodeUtf8(key),
  STRING_TYPE_PREFIX + encodeUtf8(value),
]

const toSimulatedPair = ([key, value]: RecordedPair): KeyValuePair => toTextPair([escapeRecordedKey(key), value])

const totalSize = (pairs: readonly RecordedPair[], sizeOf: (pair: KeyValuePair) => number): number =>
  sumOverItems(pairs, (pair) => sizeOf(toTextPair(pair)))

/** Returns the pairs that the mapper wrote. The recording does not say which input line gave a pair. */
export function recordedMapperOutput(job: RecordedJob, task: number): KeyValuePair[] {
  return (job.maps[task] as RecordedMapTask).output.map(toSimulatedPair)
}

/** Returns the partitions and the report of a map task that has read `inputRecords` lines. */
export function replayMapTask(
  job: RecordedJob,
  task: number,
  inputRecords: number,
): { readonly output: MapOutputPartition[]; readonly report: MapTaskReport } {
  const recorded = job.maps[task] as RecordedMapTask
  const output = partitionRecordedMapOutput(job, recorded).map((pairs) => ({
    records: pairs.length,
    bytes: totalSize(pairs, payloadSizeOfPair),
    fileBytes: totalSize(pairs, sizeOfPairInPartitionFile) + PARTITION_FILE_OVERHEAD_BYTES,
    data: serializePairs(pairs.map(toSimulatedPair)),
  }))
  const report: MapTaskReport = {
    inputRecords,
    outputRecords: recorded.output.length,
    outputBytes: totalSize(recorded.output, serializedSizeOfPair),
    pairBytes: totalSize(recorded.output, payloadSizeOfPair),
    combineInputRecords: recorded.combined === undefined ? 0 : recorded.output.length,
    combineOutputRecords: recorded.combined?.flat().length ?? 0,
    partitions: output.map(({ records, bytes, fileBytes }) => ({ records, bytes, fileBytes })),
  }
  return { output, report }
}

/** Returns the lines of each output file. Without reducers, the map tasks write the files. */
export const recordedOutputLines = ({ maps, reduces }: RecordedJob): (readonly string[])[] =>
  reduces.length > 0 ? reduces.map(({ output }) => output) : maps.map(({ lines = [] }) => lines)

/** Returns the contents of an output file of the real job. */
export function recordedOutputFile(job: RecordedJob, task: number): ByteString {
  return encodeUtf8((recordedOutputLines(job)[task] ?? []).map((line) => `${line}\n`).join(''))
}

/** Divides each line of an output file at its first tab. A line without a tab is a key with an empty value. */
export const splitOutputLines = (content: string): RecordedPair[] =>
  content.split('\n').slice(0, -1).map(splitAtFirstTab)

interface ReplayedReduceTask {
  readonly groups: readonly KeyWithValues[]
  readonly output: readonly KeyValuePair[]
  readonly report: ReduceTaskReport
}

/** Returns the result of a reduce task that has fetched `pieces`, the partitions that are not empty. */
export function replayReduceTask(
  job: RecordedJob,
  task: number,
  pieces: readonly MapOutputPartition[],
): ReplayedReduceTask {
  const recorded = job.reduces[task] as RecordedReduceTask
  const input = recorded.input.map(toSimulatedPair)
  // Validation rules out every known cause. The check remains, because the recorded output is true only for this input.
  if (sortLines(pieces.map(({ data }) => data).join('')) !== sortLines(serializePairs(input)))
    throw new Error(`Reducer ${task} has fetched other pairs than in the recording.`)
  const groups = groupAdjacentKeys(input)
  const emptyPartitions = job.maps.length - pieces.length
  const report: ReduceTaskReport = {
    inputGroups: groups.length,
    inputRecords: input.length,
    outputRecords: recorded.output.length,
    shuffledBytes: pieces.reduce(
      (sum, { fileBytes }) => sum + fileBytes,
      emptyPartitions * PARTITION_FILE_OVERHEAD_BYTES,
    ),
    pairBytes: sumOverItems(pieces, ({ bytes }) => bytes),
  }
  const output = recorded.output.map((line) => toSimulatedPair(splitAtFirstTab(line)))
  return { groups, output, report }
}

const sortLines = (data: ByteString): ByteString => data.split('\n').sort().join('\n')

function splitAtFirstTab(line: string): RecordedPair {
  const tab = line.indexOf('\t')
  return tab < 0 ? [line, ''] : [line.slice(0, tab), line.slice(tab + 1)]
}

/** Keeps the order in which the real reducer read its keys and values. */
function groupAdjacentKeys(pairs: readonly KeyValuePair[]): KeyWithValues[] {
  const groups: [ByteString, ValueOfPair[]][] = []
  for (const [key, value] of pairs) {
    const last = groups.at(-1)
    if (last?.[0] === key) last[1].push(value)
    else groups.push([key, [value]])
  }
  return groups
}
