// Runs a Streaming job that fits into a page's memory. The command line's runner gives the same result, but it keeps the
// pairs on disk, because it must also handle gigabytes.

import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { splitTextIntoLines } from '../../../engine/input/lineEndings.ts'
import { readRecordsOfSplit } from '../../../engine/input/recordReader.ts'
import type { ByteString } from '../../../engine/input/utf8.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import { MAPREDUCE_LIMITS } from '../config.ts'
import { compareByteStrings } from '../data/pairs.ts'
import { createKeyComparator, type KeyComparator } from '../hadoop/keyComparator.ts'
import { createPartitioner } from '../hadoop/keyPartitioner.ts'
import type { KeyValueLineFormat } from '../hadoop/keyValueLines.ts'
import type { JobCountersAndWarnings } from './jobReport.ts'
import { hadoopSplitBytes } from './jobSettings.ts'
import { UnsavableJobError } from './recordedScenario.ts'
import type { StreamingCommandRole, StreamingJob } from './streamingJob.ts'
import type {
  CapturedMapTaskData,
  CapturedReduceTaskData,
  CapturedStreamingJobData,
  StreamingKeyValuePair,
} from './streamingResult.ts'
import { createTaskEnvironment, type StreamingTask } from './taskEnvironment.ts'

/** Runs a command on its standard input, and returns its standard output. Throws if the command fails. */
export type StreamingCommandRunner = (
  role: StreamingCommandRole,
  task: StreamingTask,
  environment: Record<string, string>,
  input: ByteString,
) => Promise<ByteString>

type Pairs = readonly StreamingKeyValuePair[]

/** The limits for all output of the job's tasks. They exceed the limits of a recording. */
const MAX_PRINTED = { megabytes: 64, millionLines: 3 } as const

/** Returns the input and output of every task. Throws an `UnsavableJobError` if the job is too large. */
export async function runStreamingJobInMemory(
  job: StreamingJob,
  files: CapturedStreamingJobData['files'],
  report: JobCountersAndWarnings,
  runCommand: StreamingCommandRunner,
): Promise<CapturedStreamingJobData> {
  const splitBytes = hadoopSplitBytes(
    job,
    sumOverItems(files, ({ content }) => content.length),
  )
  const splits = files.flatMap(({ name, content }, file) =>
    inputSplitRanges(content.length, splitBytes).map((range) => ({ ...range, file, content, path: `/input/${name}` })),
  )
  if (splits.length > MAPREDUCE_LIMITS.splits)
    throw new UnsavableJobError(`the job has more than ${MAPREDUCE_LIMITS.splits} map tasks`)

  let printedBytes = 0
  let printedLines = 0
  const run = async (role: StreamingCommandRole, task: StreamingTask, lines: readonly ByteString[]): Promise<Pairs> => {
    const environment = createTaskEnvironment({ job, mapTasks: splits.length }, task)
    const printed = await runCommand(role, task, environment, lines.map((line) => `${line}\n`).join(''))
    const output = splitTextIntoLines(printed)
    if (output.at(-1) === '') output.pop()
    printedBytes += printed.length
    printedLines += output.length
    if (printedBytes > MAX_PRINTED.megabytes * 1e6 || printedLines > MAX_PRINTED.millionLines * 1e6)
      throw new UnsavableJobError(
        `its tasks printed more than ${MAX_PRINTED.megabytes} MB or ${MAX_PRINTED.millionLines} million lines. Use a sample of the input, or run the job on the command line`,
      )
    const format = { mapper: job.mapOutput, combiner: job.combinerOutput, reducer: job.reduceOutput }[role]
    return output.map((line) => splitIntoKeyAndValue(line, format ?? job.reduceOutput))
  }
  const toLines = (pairs: Pairs) => pairs.map((pair) => pair.join(job.reduceInputSeparator))
  const reducerOf = createPartitioner(job.partitioner, job.reducers)
  const comparator = createKeyComparator(job.comparator)

  const maps: CapturedMapTaskData[] = []
  for (const [number, split] of splits.entries()) {
    const { file, offset, length, content } = split
    const input = readRecordsOfSplit({ offset, length, fileBytes: content.length }, content.slice(offset))
    const output = await run('mapper', { number, split }, input)
    const groups = createArray(job.reducers, (): Pairs[] => [])
    for (const pair of output) groups[reducerOf(pair[0])]?.push([pair])
    const partitions: Pairs[] = []
    for (const group of groups) {
      let pairs = mergeRuns(group, comparator)
      if (job.combiner !== undefined && pairs.length > 0) {
        pairs = await run('combiner', { number, split }, toLines(pairs))
        if (pairs.some(([key], i) => comparator.compare(pairs[i - 1]?.[0] ?? key, key) > 0))
          report.warnOfUnsortedCombinerOutput()
      }
      partitions.push(pairs)
    }
    maps.push({ file, offset, length, input, output, partitions })
  }

  const reduces: CapturedReduceTaskData[] = []
  for (let number = 0; number < job.reducers; number++) {
    const input = mergeRuns(
      maps.map(({ partitions }) => partitions[number] ?? []),
      comparator,
    )
    const output = job.reducer === undefined ? input : await run('reducer', { number }, toLines(input))
    if (input.length === 0 && output.length > 0) report.warnOfOutputWithoutInput(number)
    reduces.push({ input, output: input.length === 0 ? [] : output })
  }
  return { files, splitBytes, maps, reduces }
}

/** If a line has too few separators, the whole line is the key. */
function splitIntoKeyAndValue(line: ByteString, { separator, keyFields }: KeyValueLineFormat): StreamingKeyValuePair {
  const fields = line.split(separator)
  return [fields.slice(0, keyFields).join(separator), fields.slice(keyFields).join(separator)]
}

/**
 * Merges sorted runs of pairs. As in Hadoop, each run keeps its order, even if a combiner has printed it unsorted: a
 * pair is ranked by the largest key that its run has had so far.
 */
function mergeRuns(runs: readonly Pairs[], { isByteOrder, sortKeyOf }: KeyComparator): Pairs {
  const ranked = runs.flatMap((run) => {
    let rank = ''
    return run.map((pair) => {
      // Keys that the comparator considers equal are ordered by their bytes.
      const own = isByteOrder ? pair[0] : sortKeyOf(pair[0]) + pair[0]
      if (own > rank) rank = own
      return { rank, pair }
    })
  })
  return ranked.sort((a, b) => compareByteStrings(a.rank, b.rank)).map(({ pair }) => pair)
}
