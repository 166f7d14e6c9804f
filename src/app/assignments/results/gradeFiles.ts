import type { HandInFile, RejectedFile } from '../../../assignments/grades.ts'
import { listAssignmentItems } from '../../../assignments/items.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { runWorkerTask, type WebWorkerTask } from '../../../store/worker/runWorkerTask.ts'
import { loadScenarioOfLectureStop } from '../../lecture/loadScenarioOfLectureStop.ts'
import { chooseAssignmentOfFiles } from './chooseAssignment.ts'
import type { ChosenFile } from './droppedFiles.ts'
import { listUngradedFiles, useGrading, useGradingJob } from './gradingStore.ts'
import type { gradeInWorker } from './gradingWorker.ts'
import { withReceivedFiles } from './receivedFiles.ts'
import type { unpackInWorker } from './unpackWorker.ts'

/** A Moodle download can be large, because students also upload reports. */
const MAX_FILE_BYTES = 1e9

let lastJob = Promise.resolve()

/** Runs `prepare`, and then grades the files that have no result yet. Jobs run one after another. */
export function gradeAfter(prepare?: (signal: AbortSignal) => Promise<void>): void {
  lastJob = lastJob.then(async () => {
    const controller = new AbortController()
    useGradingJob.setState({ controller })
    try {
      await prepare?.(controller.signal)
      await gradeUngradedFiles(controller.signal)
    } catch (error) {
      if (!controller.signal.aborted)
        showErrorNotice('Could not grade the hand-ins', [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
    }
    useGradingJob.setState({}, true)
  })
}

export function addFiles(chosenFiles: readonly ChosenFile[]): void {
  gradeAfter(async (signal) => {
    useGradingJob.setState({ progress: { label: 'Reading the files…' } })
    const files: HandInFile[] = []
    const unreadable: RejectedFile[] = []
    for (const chosenFile of chosenFiles) {
      signal.throwIfAborted()
      const file = await readFile(chosenFile)
      if ('reason' in file) unreadable.push(file)
      else files.push(file)
    }
    const createWorker = () => new Worker(new URL('./unpackWorker.ts', import.meta.url), { type: 'module' })
    const unpacked = await runInWorker<typeof unpackInWorker>(createWorker, files, signal)
    useGrading.setState((state) => withReceivedFiles(state, [...unreadable, ...unpacked]))
    await chooseAssignmentOfFiles()
  })
}

async function readFile({ name, open }: ChosenFile): Promise<HandInFile | RejectedFile> {
  try {
    const file = await open()
    if (file.size > MAX_FILE_BYTES)
      return { file: name, reason: `This file is larger than ${MAX_FILE_BYTES / 1e9} GB.` }
    return { name, content: new Uint8Array(await file.arrayBuffer()) }
  } catch {
    return { file: name, reason: 'The browser could not read this file. It may have been moved.' }
  }
}

async function gradeUngradedFiles(signal: AbortSignal): Promise<void> {
  const assignment = useGrading.getState().chosen?.lecture
  const files = listUngradedFiles(useGrading.getState())
  if (!assignment || files.length === 0) return
  const label = `Grading ${formatCountWithSeparators(files.length, 'file')}…`
  const showProgress = (done: number) =>
    useGradingJob.setState({ progress: { label, share: done / files.length, done: formatWithSeparators(done) } })
  showProgress(0)
  // Only the page knows the URL against which the scenarios and their files are fetched.
  const scenarios = new Map<string | Scenario, Scenario>()
  for (const { kind, stop } of listAssignmentItems(assignment))
    if (kind === 'task' && stop.scenario) scenarios.set(stop.scenario, await loadScenarioOfLectureStop(stop.scenario))
  const createWorker = () => new Worker(new URL('./gradingWorker.ts', import.meta.url), { type: 'module' })
  const request = { assignment, files, scenarios }
  const added = await runInWorker<typeof gradeInWorker, number>(createWorker, request, signal, showProgress)
  const all = [useGrading.getState().graded, ...added]
  useGrading.setState({
    graded: {
      students: all.flatMap(({ students }) => students),
      rejected: all.flatMap(({ rejected }) => rejected),
      handIns: new Map(all.flatMap(({ handIns }) => [...handIns])),
    },
  })
}

/** An abort terminates the worker, so it also ends a student's endless loop at once. */
function runInWorker<Task extends WebWorkerTask, Progress = never>(
  createWorker: () => Worker,
  request: Parameters<Task>[0],
  signal: AbortSignal,
  onProgress?: (progress: Progress) => void,
): Promise<Awaited<ReturnType<Task>>> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    const terminate = runWorkerTask<Task>(createWorker(), request, {
      onProgress: (progress) => onProgress?.(progress as Progress),
      onResult: resolve,
      onError: (message) => reject(new Error(message ?? 'The grader could not be loaded. Check your connection.')),
    })
    signal.addEventListener('abort', () => {
      terminate()
      reject(signal.reason)
    })
  })
}
