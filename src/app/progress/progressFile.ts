import * as v from 'valibot'
import { errorsFromSchemaIssues, formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { parseJsonDocument } from '../../engine/scenario/jsonDocument.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { requestPersistentStorage } from '../../store/drafts/browserStorage.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../store/notices.ts'
import { downloadFile } from '../../ui/dom/download.ts'
import { mergePracticeProgress, NO_PRACTICE_PROGRESS, practiceProgressSchema } from '../practice/practiceProgress.ts'
import { practiceProgressStore } from '../practice/practiceStore.ts'
import {
  isStudyProgressTooLarge,
  mergeStudyProgress,
  NO_STUDY_PROGRESS,
  studyProgressSchema,
  studyProgressStore,
} from './studyProgress.ts'

const SCHEMA_VERSION = 'clusterscope-progress/1'
const MAX_IMPORTED_ITEMS = 1_000
export const MAX_PROGRESS_FILE_SIZE = 2_000_000

const allProgressSchema = v.object({ study: studyProgressSchema, practice: practiceProgressSchema })
type AllProgress = v.InferOutput<typeof allProgressSchema>

const readAllProgress = (): AllProgress => ({
  study: studyProgressStore.read(),
  practice: practiceProgressStore.read(),
})

function addProgress({ study, practice }: AllProgress): void {
  studyProgressStore.update((local) => mergeStudyProgress(study, local))
  practiceProgressStore.update((local) => mergePracticeProgress(practice, local))
}

export const isProgressUnsaved = (): boolean => studyProgressStore.isUnsaved() || practiceProgressStore.isUnsaved()

export function exportProgress(): void {
  const text = JSON.stringify({ schema: SCHEMA_VERSION, ...readAllProgress() })
  downloadFile('clusterscope-progress.json', 'application/json', text)
}

/** Adds the progress in a file to the progress in this browser. Returns the errors if the file is refused. */
export function importProgress(text: string): readonly string[] {
  const json = parseJsonDocument(text, 'progress file', MAX_PROGRESS_FILE_SIZE)
  // A syntax error, such as a curly quote, can hide the `schema` field.
  if (!json.ok && (text.includes('clusterscope-progress') || /^\s*\{/.test(text))) return formatErrorLines([json.error])
  const { schema } = fieldsOf(json.ok && json.document)
  if (!json.ok || typeof schema !== 'string' || !schema.startsWith('clusterscope-progress/'))
    return ['This is not a progress file. Choose a file that “Export progress” saved.']
  if (schema !== SCHEMA_VERSION)
    return [`The file is from another version of Clusterscope. This version reads "${SCHEMA_VERSION}".`]
  const parsed = v.safeParse(allProgressSchema, json.document, { abortEarly: true })
  if (!parsed.success) {
    const [issue] = parsed.issues
    if (issue.input === undefined) return [`The field ${v.getDotPath(issue)} is missing.`]
    return formatErrorLines(errorsFromSchemaIssues([issue]))
  }
  const { study, practice } = parsed.output
  // Merging is slow for a file that repeats an ID, so the number of items is checked first.
  const itemCount = study.lectures.length + practice.types.length + practice.answers.length
  if (
    itemCount > MAX_IMPORTED_ITEMS ||
    isStudyProgressTooLarge(study) ||
    isStudyProgressTooLarge(mergeStudyProgress(study, studyProgressStore.read()))
  )
    return ['The file has more progress than the browser can store.']
  addProgress(parsed.output)
  requestPersistentStorage()
  const stops = formatCount(study.lectures.flatMap(({ finished }) => finished).length, 'finished step')
  const lessons = formatCount(study.lessons.length, 'finished lesson')
  const answers = formatCount(practice.answers.length, 'practice answer')
  showInfoNotice('Your progress was imported', [
    `The file has ${stops}, ${lessons} and ${answers}.`,
    isProgressUnsaved() ? 'The browser cannot store it, so a reload clears it.' : 'Your earlier progress was kept.',
  ])
  return []
}

export function resetAllProgress(): void {
  const before = readAllProgress()
  studyProgressStore.update(() => NO_STUDY_PROGRESS)
  practiceProgressStore.update(() => NO_PRACTICE_PROGRESS)
  showInfoNotice('Your progress was reset', ['All finished steps, lessons and practice scores were deleted.'], {
    ...NOTICE_UNTIL_PAGE_CHANGES,
    action: { label: 'Undo', run: () => addProgress(before) },
  })
}
