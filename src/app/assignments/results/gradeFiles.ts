import type { HandInFile, ItemGrade, RejectedFile } from '../../../assignments/grades.ts'
import { listAssignmentItems } from '../../../assignments/items.ts'
import { selectHandIns } from '../../../assignments/selectHandIns.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { ItemKind } from '../../../engine/lecture/lectureKeyStep.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { runWorkerTask, type WebWorkerTask } from '../../../store/worker/runWorkerTask.ts'
import { loadScenarioOfLectureStop } from '../../lecture/loadScenarioOfLectureStop.ts'
import { chooseAssignmentOfFiles } from './chooseAssignment.ts'
import { appendFiles } from './classWork.ts'
import type { ChosenFile } from './droppedFiles.ts'
import {
  cancelGradingJob,
  changeClassWork,
  getGradesOfVersion,
  listUngradedHandIns,
  synchronizeClassWork,
  unlockClassWork,
  useGrading,
  useGradingJob,
} from './gradingStore.ts'
import type { gradeInWorker } from './gradingWorker.ts'
import { addTeacherFile, isTeacherFile } from './teacherFiles.tsx'
import type { unpackInWorker } from './unpackWorker.ts'

/** A Moodle download can be large, because students also upload reports. */
const MAX_FILE_BYTES = 1e9

const GRADER_RUNS_SCENARIO: Record<ItemKind, boolean> = { question: false, task: true, problem: false }

let lastJob = Promise.resolve()
let latestVersion: LectureDocument | undefined

/** Jobs run one after another, and the teacher can cancel the running job. */
export function queueJob(run: (signal: AbortSignal) => Promise<void>): void {
  lastJob = lastJob.then(async () => {
    const controller = new AbortController()
    useGradingJob.setState({ controller })
    try {
      await run(controller.signal)
    } catch (error) {
      if (!controller.signal.aborted)
        showErrorNotice('Could not grade the hand-ins', [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
    }
    useGradingJob.setState({}, true)
  })
}

export function addFiles(chosenFiles: readonly ChosenFile[]): void {
  queueJob(async (signal) => {
    useGradingJob.setState({ progress: { label: 'Reading the files…' } })
    const files: (HandInFile | RejectedFile)[] = []
    const teacherFiles: HandInFile[] = []
    for (const chosenFile of chosenFiles) {
      signal.throwIfAborted()
      const file = await readFile(chosenFile)
      if (isTeacherFile(file, chosenFiles.length === 1)) teacherFiles.push(file)
      else files.push(file)
    }
    const createWorker = () => new Worker(new URL('./unpackWorker.ts', import.meta.url), { type: 'module' })
    const received = await runInWorker<typeof unpackInWorker>(createWorker, files, signal)
    const added = await chooseAssignmentOfFiles(received)
    if (added.length > 0) changeClassWork('files', (old) => appendFiles(old, added))
    for (const file of teacherFiles) await addTeacherFile(file)
    await synchronizeClassWork()
    if (useGrading.getState().storage === 'locked') void unlockClassWork()
  })
}

async function readFile({ name, open }: ChosenFile): Promise<HandInFile | RejectedFile> {
  try {
    const file = await open()
    if (file.size > MAX_FILE_BYTES)
      return { file: name, reason: `This file is larger than ${MAX_FILE_BYTES / 1e9} GB.` }
    const folder = /^[^/]*\//.exec(name)?.[0]
    return { name, content: new Uint8Array(await file.arrayBuffer()), ...(folder && { folder }) }
  } catch {
    return { file: name, reason: 'The browser could not read this file. It may have been moved.' }
  }
}

/** Grades the hand-ins that have no grades from this version of the assignment, and stops the work on another version. */
export function gradeWithVersion(assignment: LectureDocument): void {
  latestVersion = assignment
  if ((useGradingJob.getState().version ?? assignment) !== assignment) cancelGradingJob()
  queueJob(async (signal) => {
    if (latestVersion === assignment) await gradeUngradedFiles(assignment, signal)
  })
}

async function gradeUngradedFiles(assignment: LectureDocument, signal: AbortSignal): Promise<void> {
  const state = useGrading.getState()
  const grades = getGradesOfVersion(state, assignment)
  const files = listUngradedHandIns(selectHandIns(state.files, assignment.id), grades)
  if (files.length === 0 || state.assignmentId !== assignment.id) return
  useGradingJob.setState({ version: assignment })
  const label = `Grading ${formatCountWithSeparators(files.length, 'file')}…`
  const showProgress = (done: number) =>
    useGradingJob.setState({ progress: { label, share: done / files.length, done: formatWithSeparators(done) } })
  showProgress(0)
  // Only the page knows the URL against which the scenarios and their files are fetched.
  const scenarios = new Map<string | Scenario, Scenario>()
  for (const { kind, stop } of listAssignmentItems(assignment))
    if (GRADER_RUNS_SCENARIO[kind] && stop.scenario)
      scenarios.set(stop.scenario, await loadScenarioOfLectureStop(stop.scenario))
  const createWorker = () => new Worker(new URL('./gradingWorker.ts', import.meta.url), { type: 'module' })
  const request = { assignment, handIns: files.map(({ handIn }) => handIn), scenarios }
  const added = await runInWorker<typeof gradeInWorker, number>(createWorker, request, signal, showProgress)
  const entries = files.map(({ fingerprint }, i) => [fingerprint, added[i] as ItemGrade[]] as const)
  useGrading.setState({ graded: { version: assignment, grades: new Map([...grades, ...entries]) } })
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
