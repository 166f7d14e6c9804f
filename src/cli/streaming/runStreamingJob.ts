import { availableParallelism } from 'node:os'
import { basename, relative, resolve } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { countInputSplits } from '../../engine/input/inputSplits.ts'
import { createArray } from '../../engine/text/collections.ts'
import { InputError } from '../../library/inputError.ts'
import { sumOfField, sumOverItems } from '../../protocols/collections.ts'
import { JobCountersAndWarnings } from '../../protocols/mapreduce/streaming/jobReport.ts'
import { hadoopSplitBytes } from '../../protocols/mapreduce/streaming/jobSettings.ts'
import type { StreamingJob } from '../../protocols/mapreduce/streaming/streamingJob.ts'
import type {
  CapturedStreamingJobData,
  StreamingJobResourceLimits,
  StreamingResult,
  StreamingRunOptions,
} from '../../protocols/mapreduce/streaming/streamingResult.ts'
import { getUserWorkingDirectory } from '../installation.ts'
import { withForwardSlashes } from '../platform.ts'
import { findHeaderWarnings, findInputEncodingWarnings, findScriptWarnings } from './run/fileWarnings.ts'
import { findHiddenFileWarnings, listStreamingInputFiles, type StreamingInputFile } from './run/inputPaths.ts'
import type { StreamingJobContext } from './run/jobContext.ts'
import { formatOutputPartFileName, StreamingOutputFolder } from './run/outputFolder.ts'
import { SortBuffer } from './run/sortBuffer.ts'
import { readBytesOfSplit, type StreamingSplit, splitInputFiles } from './run/splitReader.ts'
import { runStreamingMapTask } from './run/streamingMapTask.ts'
import { runStreamingReduceTask } from './run/streamingReduceTask.ts'
import { cleanUpOnTermination, runTasksWithConcurrencyLimit } from './run/taskPool.ts'
import { TaskInputOutputRecorder } from './run/taskRecorder.ts'
import { findNeededButUnshippedFiles, rewriteCommandsToUseShippedFiles, StreamingWorkspace } from './run/workspace.ts'

/**
 * More parallel tasks would not be faster, because a single thread sorts the output of all tasks. Each running map task
 * also needs about 15 MB of memory.
 */
const MAX_PARALLEL_TASKS = 6
const DEFAULT_RESOURCES: StreamingJobResourceLimits = {
  parallelTasks: Math.min(MAX_PARALLEL_TASKS, availableParallelism()),
  sortBufferBytes: 8 * 2 ** 20,
  // A larger buffer is slower, because it no longer fits in the cache of the processor.
  sortBufferLines: 2 ** 17,
  mergeFactor: 128,
}
const MAX_MAP_TASKS = 100_000
const PROGRESS_INTERVAL_ms = 250

/**
 * Runs a Hadoop Streaming job on this computer. On failure, it throws an InputError, an OutputError or a
 * StreamingTaskError. After a failure or Ctrl+C, no output, temporary file or child process is left behind.
 *
 * Hadoop does not define the order of pairs with equal keys. Here, pairs with the same key keep their input order. If
 * the comparator considers two different keys equal, they are ordered by their bytes.
 */
export async function runStreamingJob(
  given: StreamingJob,
  options: StreamingRunOptions = {},
): Promise<StreamingResult> {
  const { folder = getUserWorkingDirectory() } = options
  const job = rewriteCommandsToUseShippedFiles(given, folder)
  const resources = { ...DEFAULT_RESOURCES, ...options.resources }
  const isRecursive = job.properties['mapreduce.input.fileinputformat.input.dir.recursive'] === 'true'
  const files = listStreamingInputFiles(job.inputs, folder, isRecursive, options.readsHiddenFiles)
  const splitBytes = chooseSplitBytes(job, files)
  const splits = splitInputFiles(files, splitBytes)
  const unshipped = options.shipsOnlyListedFiles ? [] : findNeededButUnshippedFiles(job, folder)
  const shipped = [...job.files, ...unshipped]
  options.onFileWarnings?.([
    ...(await findInputEncodingWarnings(files, folder)),
    ...findHiddenFileWarnings(files),
    ...findScriptWarnings(job, shipped, folder),
    ...findHeaderWarnings(job, shipped, splits, folder),
  ])

  const controller = new AbortController()
  let workspace: StreamingWorkspace | undefined
  let uncommittedOutput: StreamingOutputFolder | undefined
  const cleanUp = () => {
    controller.abort()
    uncommittedOutput?.discard()
    workspace?.remove()
  }
  const cancelCleanUpOnTermination = cleanUpOnTermination(cleanUp)
  try {
    uncommittedOutput = new StreamingOutputFolder(resolve(folder, job.output), job.output)
    workspace = new StreamingWorkspace()
    workspace.ship(shipped, folder)
    const { signal } = controller
    const context: StreamingJobContext = {
      job,
      folder,
      mapTasks: splits.length,
      workspace,
      output: uncommittedOutput,
      report: new JobCountersAndWarnings(),
      recorder: new TaskInputOutputRecorder(options.record),
      signal,
      missingFileAdvice: options.missingFileAdvice,
      mergeFactor: resources.mergeFactor,
      newTemporaryPath: workspace.newTemporaryPath,
      pause: () => nextTurn().then(() => signal.throwIfAborted()),
    }
    const recordedFiles = await recordInputFiles(context, files)
    const tasks = await runTasks(context, splits, resources, controller, options.onProgress)
    const partFiles = createArray(job.reducers || splits.length, (task) => formatOutputPartFileName(task))
    context.output.commit(partFiles)
    uncommittedOutput = undefined
    const recording = context.recorder.isActive ? { files: recordedFiles, splitBytes, ...tasks } : 'tooLarge'
    // Do not report a file that `-file` already lists, even if a command names it by its local path. The printed
    // `hadoop jar` command replaces that path with the file's name.
    const isShipped = (path: string) =>
      job.files.some((file) => resolve(folder, file.path) === resolve(folder, path) && file.name === basename(path))
    return {
      mapTasks: splits.length,
      reduceTasks: job.reducers,
      partFiles,
      ...context.report.summarize(splits.length, job.reducers),
      unshippedFiles: unshipped.map(({ path }) => path).filter((path) => !isShipped(path)),
      ...(options.record === undefined ? {} : { recording }),
    }
  } finally {
    cancelCleanUpOnTermination()
    cleanUp()
  }
}

function chooseSplitBytes(job: StreamingJob, files: readonly StreamingInputFile[]): number {
  const splitBytes = hadoopSplitBytes(job, sumOfField(files, 'size'))
  const count = sumOverItems(files, ({ size }) => countInputSplits(size, splitBytes))
  if (count <= MAX_MAP_TASKS) return splitBytes
  const text = `the job would have ${count} map tasks, and the limit is ${MAX_MAP_TASKS}. Use larger splits or fewer files.`
  throw new InputError([{ path: '-input', text }])
}

async function recordInputFiles(
  { recorder, folder }: StreamingJobContext,
  files: readonly StreamingInputFile[],
): Promise<CapturedStreamingJobData['files']> {
  const recorded = []
  for (const [file, { path, size }] of files.entries()) {
    if (!recorder.isActive) break
    let content = ''
    for await (const chunk of readBytesOfSplit({ path, file, offset: 0, length: size }, () => {})) {
      if (!recorder.reserve(chunk.length)) return []
      content += chunk.toString('latin1')
    }
    recorded.push({ name: withForwardSlashes(relative(folder, path)), content })
  }
  return recorded
}

async function runTasks(
  context: StreamingJobContext,
  splits: readonly StreamingSplit[],
  resources: StreamingJobResourceLimits,
  controller: AbortController,
  onProgress: StreamingRunOptions['onProgress'],
): Promise<Pick<CapturedStreamingJobData, 'maps' | 'reduces'>> {
  const { job } = context
  const { counters } = context.report
  const inputBytes = sumOfField(splits, 'length')
  let bytesRead = 0
  const reportProgress = () => {
    const shuffled = job.combiner === undefined ? counters.MAP_OUTPUT_RECORDS : counters.COMBINE_OUTPUT_RECORDS
    const map = Math.min(1, bytesRead / Math.max(1, inputBytes))
    onProgress?.({ map, reduce: counters.REDUCE_INPUT_RECORDS / Math.max(1, shuffled) })
  }
  const timer = setInterval(reportProgress, PROGRESS_INTERVAL_ms)
  try {
    const sortBuffers: SortBuffer[] = []
    const maps = await runTasksWithConcurrencyLimit(
      splits.length,
      resources.parallelTasks,
      controller,
      (number, slot) => {
        if (job.reducers > 0) sortBuffers[slot] ??= new SortBuffer(job, resources)
        const task = { number, split: splits[number] as StreamingSplit }
        return runStreamingMapTask(context, task, sortBuffers[slot], (count) => {
          bytesRead += count
        })
      },
    )
    sortBuffers.length = 0
    bytesRead = Number.POSITIVE_INFINITY
    const reduces = await runTasksWithConcurrencyLimit(job.reducers, resources.parallelTasks, controller, (number) => {
      const runsOfReducer = maps.flatMap(({ runs }) => runs.get(number) ?? [])
      return runStreamingReduceTask(context, number, runsOfReducer)
    })
    onProgress?.({ map: 1, reduce: 1 })
    return { maps: maps.map(({ recording }) => recording), reduces }
  } finally {
    clearInterval(timer)
  }
}
