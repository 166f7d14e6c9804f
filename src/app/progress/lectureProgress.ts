import { deriveIdFromHeadline, deriveIdFromTitle, formatTitlePathOfStop } from '../../engine/lecture/lectureIds.ts'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import {
  limitStudyProgress,
  mergeLectureProgress,
  type StoredLectureProgress,
  type StudyProgress,
  studyProgressStore,
} from './studyProgress.ts'

interface Titled {
  readonly id: string
  readonly title: string
}

/** The parts of a lecture that its progress refers to. The home page has these parts without the key steps. */
export interface StudiedLecture {
  readonly isBuiltIn: boolean
  readonly lecture: Titled & {
    readonly sections: readonly {
      readonly title: string
      readonly stops: readonly (Titled & { readonly beats?: readonly { readonly id?: string }[] })[]
    }[]
  }
}

/** A student's progress in the lecture as it is today. Stops and questions are named by their IDs. */
export interface LectureStudyProgress {
  /** The stop that was open last. */
  readonly current: string | undefined
  readonly finished: readonly string[]
  /** The number of finished stops that the author has since removed, or renamed in a file without IDs. */
  readonly removedStopCount: number
  readonly answers: StoredLectureProgress['answers']
  readonly seenQuestions: readonly string[]
  /** Higher for a lecture that was studied more recently. */
  readonly recency: number
}

const OWN_LECTURE_PREFIX = 'lecture:'

const titleOfRecord = ({ id }: StoredLectureProgress) => id.slice(OWN_LECTURE_PREFIX.length)

/** Whether the record belongs to a user's lecture whose file had no ID, so that only its titles identify it. */
const isRecordByTitle = (record: StoredLectureProgress): boolean =>
  record.id.startsWith(OWN_LECTURE_PREFIX) &&
  [undefined, deriveIdFromTitle(titleOfRecord(record))].includes(record.lectureId)

function isRecordOf(record: StoredLectureProgress, { isBuiltIn, lecture }: StudiedLecture): boolean {
  if (isBuiltIn) return record.id === lecture.id
  if (!isRecordByTitle(record)) return record.lectureId === lecture.id
  // A lecture that was renamed in the editor still has the ID of its first title.
  return titleOfRecord(record) === lecture.title || deriveIdFromTitle(titleOfRecord(record)) === lecture.id
}

const listStops = ({ lecture }: StudiedLecture) =>
  lecture.sections.flatMap((section) =>
    section.stops.map((stop) => ({ ...stop, path: formatTitlePathOfStop(section, stop) })),
  )

/** A single stop, such as "Introduction", could belong to any lecture. */
const MIN_STOPS_TO_RECOGNIZE_LECTURE = 2

function findRecords({ lectures }: StudyProgress, studied: StudiedLecture): StoredLectureProgress[] {
  const { isBuiltIn, lecture } = studied
  const records = lectures.filter((record) => isRecordOf(record, studied))
  if (records.length > 0 || isBuiltIn || lecture.id !== deriveIdFromTitle(lecture.title)) return records
  // All local files share one storage, where the lectures of two courses may have the same stops.
  if (import.meta.env.IS_SINGLE_FILE) return records
  // A file without IDs may have been renamed manually. It is recognized if it has every stop that the record names.
  const stops = listStops(studied)
  const fitsLecture = (record: StoredLectureProgress) => {
    const paths = distinctItems([...record.finished, record.current])
    return paths.length >= MIN_STOPS_TO_RECOGNIZE_LECTURE && paths.every((path) => findStopId(stops, record, path))
  }
  return lectures.filter((record) => isRecordByTitle(record) && fitsLecture(record)).slice(-1)
}

/**
 * Finds the stop that a stored title path names: by its ID, or else by its titles. Progress from an earlier release has
 * no IDs. It still finds a stop that has been renamed or moved since, because the stop's ID was derived from those titles.
 */
function findStopId(stops: ReturnType<typeof listStops>, { stopIds = {} }: StoredLectureProgress, path: string) {
  // A title may contain slashes too.
  const endings = path.split('/', 4).map((_, i) => path.split('/').slice(i).join('/'))
  const stop =
    findById(stops, stopIds[path]) ??
    stops.find((other) => other.path === path) ??
    endings.flatMap((titles) => findById(stops, deriveIdFromTitle(titles)) ?? [])[0]
  return stop?.id
}

/** Returns undefined if the student has never studied the lecture. */
export function findLectureStudyProgress(
  all: StudyProgress,
  studied: StudiedLecture,
): LectureStudyProgress | undefined {
  const records = findRecords(all, studied)
  const latest = records.at(-1)
  if (latest === undefined) return undefined
  const record = records.reduce(mergeLectureProgress)
  const stops = listStops(studied)
  const finished = record.finished.map((path) => findStopId(stops, record, path))
  // Earlier releases did not store the questions that were seen, but a finished stop has shown its questions.
  const seenEarlier = records
    .flatMap((old) => (old.seenQuestions ? [] : old.finished.map((path) => findStopId(stops, old, path))))
    .flatMap((id) => findById(stops, id)?.beats?.flatMap((keyStep) => keyStep.id ?? []) ?? [])
  return {
    current: findStopId(stops, record, record.current),
    finished: distinctItems(finished.filter((id) => id !== undefined)),
    removedStopCount: finished.filter((id) => id === undefined).length,
    answers: record.answers,
    seenQuestions: distinctItems([...seenEarlier, ...(record.seenQuestions ?? [])]),
    recency: all.lectures.indexOf(latest),
  }
}

/** Returns the student's first answer to a question. */
export const findStudiedAnswer = (
  progress: Pick<LectureStudyProgress, 'answers'> | undefined,
  { id, claim }: { readonly id?: string | undefined; readonly claim: string },
) =>
  progress?.answers.find((answer) =>
    answer.id === undefined
      ? answer.question === claim || deriveIdFromHeadline('question', answer.question) === id
      : answer.id === id,
  )

export type LectureProgressChange = Pick<LectureStudyProgress, 'current' | 'finished' | 'answers' | 'seenQuestions'>

const NOT_STARTED: LectureProgressChange = { current: undefined, finished: [], answers: [], seenQuestions: [] }

/** Changes the progress of a lecture, and stores it with today's titles and with IDs. */
export function updateLectureStudyProgress(
  studied: StudiedLecture,
  change: (progress: LectureProgressChange) => Partial<LectureProgressChange>,
): void {
  const { isBuiltIn, lecture } = studied
  const stops = listStops(studied)
  studyProgressStore.update((all) => {
    const before = findLectureStudyProgress(all, studied) ?? NOT_STARTED
    const { current, finished, answers, seenQuestions } = { ...before, ...change(before) }
    const records = all.lectures.filter((record) => isRecordOf(record, studied))
    // The author may restore a removed stop, or the student may open the earlier file again.
    const removed = records.flatMap((record) =>
      record.finished
        .filter((path) => !findStopId(stops, record, path))
        .map((path) => ({ path, id: record.stopIds?.[path] })),
    )
    const finishedStops = [...removed, ...stops.filter(({ id }) => finished.includes(id))]
    const currentStop = findById(stops, current)
    const named = [...finishedStops, ...(currentStop ? [currentStop] : [])]
    const record: StoredLectureProgress = {
      id: isBuiltIn ? lecture.id : OWN_LECTURE_PREFIX + lecture.title,
      current: currentStop?.path ?? '',
      finished: distinctItems(finishedStops.map(({ path }) => path)),
      answers,
      stopIds: Object.fromEntries(named.flatMap(({ path, id }) => (id ? [[path, id]] : []))),
      seenQuestions: [...seenQuestions],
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
