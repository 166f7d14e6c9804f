import { deriveIdFromTitle } from '../../engine/lecture/lectureIds.ts'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import {
  listStopsWithTitlePaths,
  OWN_LECTURE_PREFIX,
  type ProgressInLecture,
  readOwnLectureOfProgress,
  readProgressInLecture,
  type StoredLectureProgress,
  type StudiedLectureOutline,
} from '../../loading/stored/readProgressInLecture.ts'
import { limitStudyProgress, type StudyProgress, studyProgressStore } from './studyProgress.ts'

export interface StudiedLecture {
  readonly isBuiltIn: boolean
  readonly lecture: StudiedLectureOutline
}

export interface LectureStudyProgress extends ProgressInLecture {
  /** Higher for a lecture that was studied more recently. */
  readonly recency: number
}

/** Whether this is a user's lecture whose file had no ID, so that only its titles identify it. */
const isKnownByTitle = (lecture: Pick<StudiedLectureOutline, 'id' | 'title'> | undefined): boolean =>
  lecture !== undefined && lecture.id === deriveIdFromTitle(lecture.title)

function isRecordOf(record: StoredLectureProgress, { isBuiltIn, lecture }: StudiedLecture): boolean {
  if (isBuiltIn) return record.id === lecture.id
  const own = readOwnLectureOfProgress(record)
  // A lecture that was renamed in the editor still has the ID of its first title.
  return own?.id === lecture.id || (own?.title === lecture.title && isKnownByTitle(own))
}

/** A single stop, such as "Introduction", could belong to any lecture. */
const MIN_STOPS_TO_RECOGNIZE_LECTURE = 2

function findRecords({ lectures }: StudyProgress, studied: StudiedLecture): StoredLectureProgress[] {
  const { isBuiltIn, lecture } = studied
  const records = lectures.filter((record) => isRecordOf(record, studied))
  if (records.length > 0 || isBuiltIn || !isKnownByTitle(lecture)) return records
  // All local files share one storage, where the lectures of two courses may have the same stops.
  if (import.meta.env.IS_SINGLE_FILE) return records
  // A file without IDs may have been renamed manually. It is recognized if it has every stop that the record names.
  const fitsLecture = (record: StoredLectureProgress) => {
    if (distinctItems([...record.finished, record.current]).length < MIN_STOPS_TO_RECOGNIZE_LECTURE) return false
    const { current, removedStops } = readProgressInLecture([record], lecture)
    return current !== undefined && removedStops.length === 0
  }
  return lectures.filter((record) => isKnownByTitle(readOwnLectureOfProgress(record)) && fitsLecture(record)).slice(-1)
}

/** Returns undefined if the student has never studied the lecture. */
export function findLectureStudyProgress(
  all: StudyProgress,
  studied: StudiedLecture,
): LectureStudyProgress | undefined {
  const records = findRecords(all, studied)
  const latest = records.at(-1)
  return latest && { ...readProgressInLecture(records, studied.lecture), recency: all.lectures.indexOf(latest) }
}

/** Returns the student's first answer to a question. */
export const findStudiedAnswer = (
  progress: Pick<LectureStudyProgress, 'answers'> | undefined,
  { id }: { readonly id?: string | undefined },
) => findById(progress?.answers, id)

export type LectureProgressChange = Pick<
  LectureStudyProgress,
  'current' | 'finished' | 'answers' | 'seenQuestions' | 'solvedTasks'
>

const NOT_STARTED: ProgressInLecture = {
  current: undefined,
  finished: [],
  removedStops: [],
  answers: [],
  seenQuestions: [],
}

/** Changes the progress of a lecture, and stores it with today's titles and with IDs. */
export function updateLectureStudyProgress(
  studied: StudiedLecture,
  change: (progress: LectureProgressChange) => Partial<LectureProgressChange>,
): void {
  const { isBuiltIn, lecture } = studied
  const stops = listStopsWithTitlePaths(lecture)
  studyProgressStore.update((all) => {
    const before = findLectureStudyProgress(all, studied) ?? NOT_STARTED
    const { current, finished, answers, seenQuestions, solvedTasks } = { ...before, ...change(before) }
    const records = all.lectures.filter((record) => isRecordOf(record, studied))
    // The author may restore a removed stop, or the student may open the earlier file again.
    const finishedStops = [...before.removedStops, ...stops.filter(({ id }) => finished.includes(id))]
    const currentStop = findById(stops, current)
    const named = [...finishedStops, ...(currentStop ? [currentStop] : [])]
    const record: StoredLectureProgress = {
      id: isBuiltIn ? lecture.id : OWN_LECTURE_PREFIX + lecture.title,
      current: currentStop?.path ?? '',
      finished: distinctItems(finishedStops.map(({ path }) => path)),
      answers,
      stopIds: Object.fromEntries(named.flatMap(({ path, id }) => (id ? [[path, id]] : []))),
      seenQuestions: [...seenQuestions],
      ...(solvedTasks && { solvedTasks }),
      ...(!isBuiltIn && { lectureId: lecture.id }),
    }
    return limitStudyProgress({ ...all, lectures: [...all.lectures.filter((old) => !records.includes(old)), record] })
  }, 'You can keep studying, but a reload clears your progress.')
}

/**
 * Returns the index of the stop at which the student continues: the stop that was open last, or else the first
 * unfinished stop. After the last stop, this leads back to any stop that was skipped.
 */
export function findStopToContinue(ids: readonly string[], progress: LectureStudyProgress | undefined): number {
  const { current = '', finished = [] } = progress ?? {}
  const firstUnfinished = ids.findIndex((id) => !finished.includes(id))
  const lastOpened = current === ids.at(-1) && finished.includes(current) ? -1 : ids.indexOf(current)
  return firstUnfinished < 0 ? 0 : lastOpened < 0 ? firstUnfinished : lastOpened
}
