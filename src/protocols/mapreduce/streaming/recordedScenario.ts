import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { type ByteString, decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'
import { SCENARIO_SCHEMA_VERSION } from '../../../engine/scenario/scenario.ts'
import type { WrittenFiles } from '../../../engine/scenario/writtenFiles.ts'
import { isNotUndefined, maxOverItems, namesOfItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { sumOverItems } from '../../collections.ts'
import type { KeyFieldOptions } from '../hadoop/keyFields.ts'
import {
  checksumOfMapInput,
  checksumOfMapTask,
  checksumOfPythonJob,
  checksumOfPythonProgram,
  checksumOfReduceTask,
} from '../recorded/checksums.ts'
import { splitAtFirstTab } from '../recorded/replay.ts'
import {
  PRERECORDED_JOB_LIMITS,
  type PrerecordedJob,
  type PrerecordedKeyValuePair,
  type PythonJob,
  type PythonProgram,
} from '../recorded/schema.ts'
import { formatJobCommandsForDisplay, toUniqueHdfsFileNames, truncateToLengthWithEllipsis } from './displayNames.ts'
import type { StreamingJob } from './streamingJob.ts'
import type { CapturedStreamingJobData, StreamingKeyValuePair } from './streamingResult.ts'

/** Thrown if a finished job cannot be stored as a scenario. The message is the reason, worded to follow "because". */
export class UnsavableJobError extends Error {}

/** The reason for an `UnsavableJobError` if the recording exceeds its limits. */
export const WHY_JOB_IS_TOO_LARGE = `the job is too large to step through. A scenario holds at most ${PRERECORDED_JOB_LIMITS.bytes / 1e6} MB and ${formatWithSeparators(PRERECORDED_JOB_LIMITS.records)} lines of task data. Run the job on a sample of the input, such as its first 100 lines`

/** The simulated duration of the largest task. It is long enough to crash a worker in the middle of the task. */
const TASK_DURATION_s = 3
/** The output files have about this many blocks at most, because each block adds steps to the run. */
const MAX_OUTPUT_BLOCKS = 8
const MAX_TITLE_LENGTH = 120

/** A job that has run, with the input and output of its tasks. */
export interface CapturedJob {
  readonly job: StreamingJob
  readonly recording: CapturedStreamingJobData
}

/**
 * Returns a scenario document that replays one or more jobs, of which each has read the output of the previous job. It
 * has no key steps yet. Throws an `UnsavableJobError`.
 */
export function createPrerecordedChainScenario(
  chain: readonly CapturedJob[],
  {
    python,
    program,
    name,
    written,
  }: { python?: PythonJob; program?: PythonProgram; name?: string; written?: WrittenFiles } = {},
): Record<string, unknown> {
  const [{ job, recording }, ...later] = chain as readonly [CapturedJob, ...CapturedJob[]]
  const names = toUniqueHdfsFileNames(namesOfItems(recording.files))
  const files = recording.files.map(({ name, content }, i) => ({
    name: names[i],
    text: textOf(content, `the input file ${name}`),
  }))
  const laterJobs = later.map((next) => ({ split_bytes: splitSizeOf(next.recording), ...createRecordedJob(next) }))
  const recorded: PrerecordedJob = {
    ...(python && { python: { ...python, checksum: checksumOfPythonJob(python) } }),
    ...(program && { program: { ...program, checksum: checksumOfPythonProgram(program) } }),
    ...(written && { written }),
    ...createRecordedJob({ job, recording }),
    ...(later.length > 0 && { later_jobs: laterJobs }),
  }
  const splitBytes = splitSizeOf(recording)
  const outputBytes = maxOverItems(chain, sizeOfOutput, 0)
  const mapBytes = maxOverItems(
    chain.flatMap(({ recording }) => recording.maps),
    ({ length }) => length,
    1,
  )
  const reduceBytes = maxOverItems(
    chain.flatMap(({ recording }) => recording.reduces),
    ({ input }) => sizeOfPairs(input),
    1,
  )
  const scripts = python ? [python.mapper.name, python.reducer?.name] : [recorded.mapper, recorded.reducer]
  const subject = name ?? program?.file.name ?? scripts.filter(isNotUndefined).join(' | ')
  const hasSource = (python ?? program) !== undefined
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'mapreduce',
    title: truncateToLengthWithEllipsis(
      MAX_TITLE_LENGTH,
      `${hasSource ? 'Python' : 'Recorded'} job: ${subject || names.join(', ')}`,
    ),
    summary: hasSource
      ? 'Your Python job has run. Step through its recording, or crash a worker. The workers and all times are simulated.'
      : 'A recording of a Hadoop Streaming job. Each task replays the output of the real command, so no command runs. The workers and all times are simulated.',
    seed: 1,
    network: { latency_ms: 10 },
    actions: [{ do: 'submit', mark: 'Start', mark_id: 'submit' }],
    expect: [{ property: 'OutputIsRecordedOutput', outcome: 'holds' }],
    config: {
      ...(job.reducers > 0 && { reducers: job.reducers }),
      combiner: [recorded, ...laterJobs].some(({ combiner }) => combiner !== undefined),
      split_bytes: splitBytes,
      // With a whole number of splits per block, no split starts in one block and ends in the next.
      block_bytes: splitBytes * Math.max(1, Math.ceil(outputBytes / MAX_OUTPUT_BLOCKS / splitBytes)),
      replication: 2,
      workers: 6,
      heartbeat_s: 1,
      timeout_s: 3,
      costs: {
        read_mb_s: 100,
        map_mb_s: rateOf(mapBytes, TASK_DURATION_s),
        reduce_mb_s: rateOf(reduceBytes, TASK_DURATION_s),
        net_mb_s: rateOf(Math.max(mapBytes, reduceBytes, outputBytes), 0.1),
        task_start_s: 1,
      },
      input: { files },
      job: { recorded },
    },
  }
}

function createRecordedJob({ job, recording: { maps, reduces } }: CapturedJob): PrerecordedJob {
  const commands = formatJobCommandsForDisplay(job)
  const linesOf = (pairs: readonly StreamingKeyValuePair[], source: string) =>
    pairs.map(([key, value]) => textOf(key + job.outputSeparator + value, source))
  return {
    ...commands,
    ...(job.partitioner && { partitioner: keyFieldsAsText(job.partitioner) }),
    ...(job.comparator && { comparator: keyFieldsAsText(job.comparator) }),
    maps: maps.map(({ input, output, partitions }, i) => {
      const source = `the output of map task ${i}`
      const data = {
        // Without a separator, the runner has kept each output line whole.
        output:
          job.reducers === 0 && job.outputSeparator === ''
            ? linesOf(output, source).map(splitAtFirstTab)
            : pairsAsText(output, source),
        ...(commands.combiner !== undefined && { combined: partitions.map((pairs) => pairsAsText(pairs, source)) }),
        ...(job.reducers === 0 && { lines: linesOf(output, source) }),
      }
      return { input_checksum: checksumOfMapInput(input), ...data, checksum: checksumOfMapTask(data) }
    }),
    reduces: reduces.map(({ input, output }, i) => {
      const data = {
        input: pairsAsText(input, `the input of reducer ${i}`),
        output: linesOf(output, `the output of reducer ${i}`),
      }
      return { ...data, checksum: checksumOfReduceTask(data) }
    }),
  }
}

/**
 * Returns a split size with which the simulator creates the same splits as the real job had. It can be larger than
 * Hadoop's split size, because Hadoop never splits a gzip file.
 */
function splitSizeOf({ files, maps, splitBytes }: CapturedStreamingJobData): number {
  const largestFile = maxOverItems(files, ({ content }) => content.length, 1)
  const lengthsWith = (size: number) =>
    files.flatMap(({ content }) => inputSplitRanges(content.length, size).map(({ length }) => length)).join()
  const lengths = maps.map(({ length }) => length).join()
  if (maps.length === files.length) return largestFile
  if (lengthsWith(splitBytes) === lengths) return splitBytes
  throw new UnsavableJobError('the simulator cannot mix large gzip files with files of several splits')
}

function textOf(bytes: ByteString, source: string): string {
  const text = decodeUtf8(bytes)
  if (encodeUtf8(text) !== bytes)
    throw new UnsavableJobError(`${source} is not UTF-8 text, and a scenario can store only text`)
  return text
}

const pairsAsText = (pairs: readonly StreamingKeyValuePair[], source: string): PrerecordedKeyValuePair[] =>
  pairs.map(([key, value]) => [textOf(key, source), textOf(value, source)])

const keyFieldsAsText = ({ options, separator }: KeyFieldOptions) => ({
  options,
  separator: textOf(separator, 'the separator of the key fields'),
})

const sizeOfPairs = (pairs: readonly StreamingKeyValuePair[]): number =>
  sumOverItems(pairs, ([key, value]) => key.length + value.length + 2)

const sizeOfOutput = ({ job, recording }: CapturedJob): number =>
  sizeOfPairs((job.reducers === 0 ? recording.maps : recording.reduces).flatMap(({ output }) => output))

/** Returns the rate in MB/s at which `bytes` take `seconds`. A scenario's minimum rate is one byte per second. */
const rateOf = (bytes: number, seconds: number): number => Math.max(1, Math.round(bytes / seconds)) / 1e6
