import { countInputSplits, inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { readRecordsOfSplit } from '../../../engine/input/recordReader.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { ValidationError } from '../../../engine/scenario/createExpectedGotError.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { sumOverItems } from '../../collections.ts'
import { validateAtMost } from '../../formatChecks.ts'
import type { MapReduceConfig } from '../config.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import {
  checksumOfMapInput,
  checksumOfMapTask,
  checksumOfPythonJob,
  checksumOfPythonProgram,
  checksumOfReduceTask,
} from './checksums.ts'
import { prerecordedOutputFileContents, prerecordedOutputLines } from './replay.ts'
import {
  PRERECORDED_JOB_LIMITS,
  type PrerecordedJob,
  type PrerecordedKeyValuePair,
  prerecordedJobsOf,
} from './schema.ts'
import { keyComparatorOfPrerecordedJob, partitionPrerecordedMapOutput } from './shuffle.ts'

const PATH = 'config.job.recorded'

const mismatch = (path: string, problem: string): ValidationError => ({
  path,
  text: `${problem}; undo the change, or record the job again with "clusterscope streaming"`,
})

/** One job of the recording, with its place in the scenario. */
interface JobToCheck {
  readonly job: PrerecordedJob & { readonly split_bytes?: number }
  readonly path: string
  /** The job whose output this job reads. Absent for the first job. */
  readonly previous?: PrerecordedJob
}

/** Returns the number of prerecorded pairs and output lines, and their size in bytes. */
export function measurePrerecordedJobs(jobs: readonly PrerecordedJob[]): { records: number; bytes: number } {
  const maps = jobs.flatMap((job) => job.maps)
  const reduces = jobs.flatMap((job) => job.reduces)
  const pairs = [
    ...maps.flatMap(({ output, combined = [] }) => [...output, ...combined.flat()]),
    ...reduces.flatMap(({ input }) => input),
  ]
  const lines = [...pairs.map(([key, value]) => key + value), ...jobs.flatMap(prerecordedOutputLines).flat()]
  return { records: lines.length, bytes: sumOverItems(lines, (line) => encodeUtf8(line).length + 1) }
}

/**
 * Checks that a prerecorded job matches the scenario's input and settings. Reports only the first kind of mismatch,
 * because the later checks would repeat it for every task.
 */
export function validatePrerecordedJob(config: MapReduceConfig): ValidationError[] {
  const jobs = prerecordedJobsOf(config)
  if (jobs.length === 0) return []
  const wholeErrors = [...checkSize(jobs), ...checkSource(jobs[0] as PrerecordedJob)]
  if (wholeErrors.length > 0) return wholeErrors
  for (const [i, job] of jobs.entries()) {
    const path = i === 0 ? PATH : `${PATH}.later_jobs[${i - 1}]`
    for (const check of [checkSettings, checkChecksums, checkInput, checkShuffle]) {
      const errors = check({ job, path, previous: jobs[i - 1] }, config)
      if (errors.length > 0) return errors
    }
  }
  return []
}

function checkSize(jobs: readonly PrerecordedJob[]): ValidationError[] {
  const { records, bytes } = measurePrerecordedJobs(jobs)
  return records > PRERECORDED_JOB_LIMITS.records
    ? validateAtMost(PATH, PRERECORDED_JOB_LIMITS.records, 'pairs and lines', records)
    : validateAtMost(PATH, PRERECORDED_JOB_LIMITS.bytes, 'bytes of pairs and lines', bytes)
}

function checkSettings({ job, path, previous }: JobToCheck, config: MapReduceConfig): ValidationError[] {
  const { input, reducers, combiner } = config
  if (input === undefined || !('files' in input))
    return [mismatch('config.input', 'a recorded job needs its input files in the field "files"')]
  // `config.reducers` cannot be 0, so a job without reducers leaves it at its default of 1.
  if (previous === undefined && reducers !== Math.max(1, job.reduces.length))
    return [mismatch('config.reducers', `the job was recorded with ${formatCount(job.reduces.length, 'reducer')}`)]
  if (combiner !== prerecordedJobsOf(config).some((other) => other.combiner !== undefined))
    return [mismatch('config.combiner', `the job was recorded ${combiner ? 'without' : 'with'} a combiner`)]
  if (job.maps.some(({ lines }) => (lines === undefined) === (job.reduces.length === 0)))
    return [mismatch(`${path}.reduces`, 'the map tasks were recorded with another number of reducers')]
  const hasCombiner = job.combiner !== undefined
  const expected = hasCombiner ? 'one list for each reducer' : 'no combiner output in a job without a combiner'
  return job.maps.flatMap(({ combined }, i) =>
    combined?.length === (hasCombiner ? Math.max(1, job.reduces.length) : undefined)
      ? []
      : [mismatch(`${path}.maps[${i}].combined`, `expected ${expected}`)],
  )
}

function checkSource({ python, program }: PrerecordedJob): ValidationError[] {
  if (python && program) return [{ path: PATH, text: 'expected either the field "python" or the field "program"' }]
  const text = 'the job was edited after the recording; undo the change, and make it in the job editor'
  if (python && python.checksum !== checksumOfPythonJob(python)) return [{ path: `${PATH}.python`, text }]
  return program && program.checksum !== checksumOfPythonProgram(program) ? [{ path: `${PATH}.program`, text }] : []
}

function checkChecksums({ job: { maps, reduces }, path }: JobToCheck): ValidationError[] {
  const edited = [
    ...maps.flatMap((task, i) => (task.checksum === checksumOfMapTask(task) ? [] : [`maps[${i}]`])),
    ...reduces.flatMap((task, i) => (task.checksum === checksumOfReduceTask(task) ? [] : [`reduces[${i}]`])),
  ]
  return edited.map((task) => mismatch(`${path}.${task}`, 'the data of this task was edited after the recording'))
}

function checkInput({ job, path, previous }: JobToCheck, config: MapReduceConfig): ValidationError[] {
  const { maps, split_bytes = config.split_bytes ?? config.block_bytes } = job
  const files = previous
    ? prerecordedOutputLines(previous).map((_, task) => prerecordedOutputFileContents(previous, task))
    : jobInputFiles(config).map(({ data }) => data)
  if (previous && sumOverItems(files, ({ length }) => countInputSplits(length, split_bytes)) !== maps.length)
    return [mismatch(`${path}.split_bytes`, `the job was recorded with ${formatCount(maps.length, 'split')}`)]
  const splits = files.flatMap((data, file) =>
    inputSplitRanges(data.length, split_bytes).map((range) => ({ file, data, range })),
  )
  if (splits.length !== maps.length) {
    const problem = `the input and "split_bytes" give ${formatCount(splits.length, 'split')}, but the recording has ${formatCount(maps.length, 'map task')}`
    return [mismatch('config.input', problem)]
  }
  return splits.flatMap(({ file, data, range }, i) => {
    const lines = readRecordsOfSplit({ ...range, fileBytes: data.length }, data.slice(range.offset))
    if (checksumOfMapInput(lines) === maps[i]?.input_checksum) return []
    const problem = `map task ${i} would read other lines than in the recording, so the text or "split_bytes" has changed`
    return [mismatch(previous ? path : `config.input.files[${file}].text`, problem)]
  })
}

/** Checks that Hadoop's partitioning and sorting turn the prerecorded map output into the prerecorded reducer input. */
function checkShuffle({ job, path: jobPath }: JobToCheck): ValidationError[] {
  const partitions = job.maps.map((task) => partitionPrerecordedMapOutput(job, task))
  const compare = keyComparatorOfPrerecordedJob(job)
  return job.reduces.flatMap(({ input }, i) => {
    const path = `${jobPath}.reduces[${i}].input`
    const shuffled = partitions.flatMap((ofMap) => ofMap[i] ?? [])
    if (ignoringOrder(shuffled) !== ignoringOrder(input))
      return [mismatch(path, `these are not the pairs that the partitioner sends to reducer ${i}`)]
    // A combiner may change keys, and Hadoop does not sort its output again.
    if (job.combiner !== undefined) return []
    const keys = input.map(([key]) => encodeUtf8(key))
    const isSorted = keys.every((key, at) => at === 0 || compare(keys[at - 1] as string, key) <= 0)
    return isSorted ? [] : [mismatch(path, 'these pairs are not in the order of the comparator')]
  })
}

const ignoringOrder = (pairs: readonly PrerecordedKeyValuePair[]): string =>
  pairs
    .map((pair) => JSON.stringify(pair))
    .sort()
    .join()
