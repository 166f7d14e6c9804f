// Replays a prerecorded job: a task's prerecorded output takes the place of running its command.

import type { ByteString } from '../../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { AMBIGUOUS_STRING_MARKER } from '../data/byteStrings.ts'
import { type KeyWithValues, serializePairs } from '../data/pairs.ts'
import type { MapTaskResult, ReduceTaskResult } from '../data/taskExecution.ts'
import {
  addPairToMapCounters,
  createMapOutputPartition,
  createMapTaskResult,
  createReduceTaskResult,
} from '../data/taskExecution.ts'
import type { KeyValuePair, MapOutputPartition, ValueOfPair } from '../state.ts'
import type { PrerecordedJob, PrerecordedKeyValuePair, PrerecordedMapTask, PrerecordedReduceTask } from './schema.ts'
import { partitionPrerecordedMapOutput } from './shuffle.ts'

/** In the simulator's messages, the first tab ends the key. So a tab inside a key is written and shown as `\t`. */
export const escapeTabsInKey = (key: string): string => key.replaceAll('\t', '\\t')

/** Hadoop Streaming treats every value as text, even if it looks like a number. */
const toTextPair = ([key, value]: PrerecordedKeyValuePair): KeyValuePair => [
  encodeUtf8(key),
  AMBIGUOUS_STRING_MARKER + encodeUtf8(value),
]

const toSimulatedPair = ([key, value]: PrerecordedKeyValuePair): KeyValuePair =>
  toTextPair([escapeTabsInKey(key), value])

/** Returns the pairs that the mapper wrote. A prerecorded job does not store which input line gave a pair. */
export function prerecordedMapperOutput(job: PrerecordedJob, task: number): KeyValuePair[] {
  return (job.maps[task] as PrerecordedMapTask).output.map(toSimulatedPair)
}

/** Returns the partitions and the report of a map task that has read `inputRecords` lines. */
export function replayMapTask(job: PrerecordedJob, task: number, inputRecords: number): MapTaskResult {
  const recorded = job.maps[task] as PrerecordedMapTask
  const counts = { inputRecords, outputRecords: 0, outputBytes: 0, pairBytes: 0 }
  for (const pair of recorded.output) addPairToMapCounters(counts, toTextPair(pair))
  // Compute the sizes from the original keys. Only `data` uses the escaped keys, in which a tab is written as `\t`.
  const output = partitionPrerecordedMapOutput(job, recorded).map((pairs) => ({
    ...createMapOutputPartition(pairs.map(toTextPair)),
    data: serializePairs(pairs.map(toSimulatedPair)),
  }))
  return createMapTaskResult(counts, output, recorded.combined !== undefined)
}

/** Returns the lines of each output file. Without reducers, the map tasks write the files. */
export const prerecordedOutputLines = ({ maps, reduces }: PrerecordedJob): (readonly string[])[] =>
  reduces.length > 0 ? reduces.map(({ output }) => output) : maps.map(({ lines = [] }) => lines)

/** Returns the contents of an output file of the real job. */
export function prerecordedOutputFileContents(job: PrerecordedJob, task: number): ByteString {
  return encodeUtf8((prerecordedOutputLines(job)[task] ?? []).map((line) => `${line}\n`).join(''))
}

/** Divides each line of an output file at its first tab. A line without a tab is a key with an empty value. */
export const splitOutputIntoKeyValuePairs = (content: string): PrerecordedKeyValuePair[] =>
  content.split('\n').slice(0, -1).map(splitAtFirstTab)

/** Returns the result of a reduce task that has fetched `pieces`, the partitions that are not empty. */
export function replayReduceTask(
  job: PrerecordedJob,
  task: number,
  pieces: readonly MapOutputPartition[],
): ReduceTaskResult {
  const recorded = job.reduces[task] as PrerecordedReduceTask
  const input = recorded.input.map(toSimulatedPair)
  // The prerecorded output is correct only for the prerecorded input. Validation should already guarantee that the
  // input matches.
  if (sortLines(pieces.map(({ data }) => data).join('')) !== sortLines(serializePairs(input)))
    throw new Error(`Reducer ${task} has fetched other pairs than in the recording.`)
  const output = recorded.output.map((line) => toSimulatedPair(splitAtFirstTab(line)))
  return createReduceTaskResult(pieces, job.maps.length, groupAdjacentKeys(input), output)
}

const sortLines = (data: ByteString): ByteString => data.split('\n').sort().join('\n')

export function splitAtFirstTab(line: string): PrerecordedKeyValuePair {
  const tab = line.indexOf('\t')
  return tab < 0 ? [line, ''] : [line.slice(0, tab), line.slice(tab + 1)]
}

/**
 * Groups neighboring pairs with the same key. It does not sort, so the order stays the one that the real reducer saw.
 */
function groupAdjacentKeys(pairs: readonly KeyValuePair[]): KeyWithValues[] {
  const groups: [ByteString, ValueOfPair[]][] = []
  for (const [key, value] of pairs) {
    const last = groups.at(-1)
    if (last?.[0] === key) last[1].push(value)
    else groups.push([key, [value]])
  }
  return groups
}
