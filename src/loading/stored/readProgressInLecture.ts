import * as v from 'valibot'
import { deriveIdFromTitle, formatTitlePathOfStop } from '../../engine/lecture/lectureIds.ts'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import {
  type StopWithKeySteps,
  upgradeLectureId,
  upgradeLectureProgress,
} from '../../upgrade/stored/upgradeLectureProgress.ts'
import { mergeProgressItems } from './progressItems.ts'

export const OWN_LECTURE_PREFIX = 'lecture:'

export const lectureProgressSchema = v.object({
  /** The ID of a built-in lecture, or "lecture:" and the title of the user's own lecture. */
  id: v.string(),
  /** The title path of the stop that was open last, such as "Placing keys/A ring". */
  current: v.string(),
  /** The title paths of the finished stops. */
  finished: v.array(v.string()),
  /** For each question that the student has answered, its headline, the chosen or typed text and the question's ID. */
  answers: v.array(
    v.object({
      question: v.string(),
      choice: v.string(),
      /** For "select all that apply", the texts that `choice` joins. */
      selected: v.optional(v.array(v.string())),
      id: v.optional(v.string()),
    }),
  ),
  /** The ID in the file of the user's own lecture. */
  lectureId: v.optional(v.string()),
  /** The ID of the stop for each title path above. */
  stopIds: v.optional(v.record(v.string(), v.string())),
  /** The IDs of the questions that the student has seen. */
  seenQuestions: v.optional(v.array(v.string())),
  /** The tasks that were solved before the other tasks of their stop, such as "a-bad-day/1". */
  solvedTasks: v.optional(v.array(v.string())),
})

/** A record as it is stored. Its meaning depends on the lecture, so read it with `readProgressInLecture`. */
export type StoredLectureProgress = v.InferOutput<typeof lectureProgressSchema>

interface Titled {
  readonly id: string
  readonly title: string
}

/** The parts of a lecture that its progress refers to. The home page has these parts without the key steps. */
export interface StudiedLectureOutline extends Titled {
  readonly sections: readonly { readonly title: string; readonly stops: readonly (Titled & StopWithKeySteps)[] }[]
}

/** A student's progress in the lecture as it is today. Stops and questions are named by their IDs. */
export interface ProgressInLecture {
  /** The stop that was open last. */
  readonly current: string | undefined
  readonly finished: readonly string[]
  /** The finished stops that the author has since removed, or renamed in a file without IDs. */
  readonly removedStops: readonly { readonly path: string; readonly id: string | undefined }[]
  readonly answers: {
    readonly question: string
    readonly choice: string
    readonly selected?: string[]
    readonly id: string
  }[]
  readonly seenQuestions: readonly string[]
  readonly solvedTasks?: string[]
}

/** Returns the user's own lecture that a record belongs to, or undefined if it belongs to a built-in lecture. */
export function readOwnLectureOfProgress({ id, lectureId }: StoredLectureProgress): Titled | undefined {
  if (!id.startsWith(OWN_LECTURE_PREFIX)) return undefined
  const title = id.slice(OWN_LECTURE_PREFIX.length)
  return { id: upgradeLectureId(lectureId, title), title }
}

export const listStopsWithTitlePaths = ({ sections }: StudiedLectureOutline) =>
  sections.flatMap((section) => section.stops.map((stop) => ({ ...stop, path: formatTitlePathOfStop(section, stop) })))

/**
 * Finds the stop that a stored title path names: by its ID, or else by its titles. The titles still find a stop that has
 * been renamed or moved since, if the stop's ID was derived from them.
 */
function findStop(stops: ReturnType<typeof listStopsWithTitlePaths>, { stopIds }: StoredLectureProgress, path: string) {
  // A title may contain slashes too.
  const endings = path.split('/', 4).map((_, i) => path.split('/').slice(i).join('/'))
  return (
    findById(stops, stopIds?.[path]) ??
    stops.find((other) => other.path === path) ??
    endings.flatMap((titles) => findById(stops, deriveIdFromTitle(titles)) ?? [])[0]
  )
}

/** Reads the records of one lecture, oldest first. There must be at least one record. */
export function readProgressInLecture(
  records: readonly StoredLectureProgress[],
  lecture: StudiedLectureOutline,
): ProgressInLecture {
  const stops = listStopsWithTitlePaths(lecture)
  const findFinished = (record: StoredLectureProgress) =>
    record.finished.flatMap((path) => findStop(stops, record, path) ?? [])
  const record = records
    .map((stored) => ({ ...stored, ...upgradeLectureProgress(stored, stops, findFinished(stored)) }))
    .reduce(mergeLectureProgress)
  return {
    current: findStop(stops, record, record.current)?.id,
    finished: distinctItems(findFinished(record).map(({ id }) => id)),
    removedStops: record.finished
      .filter((path) => !findStop(stops, record, path))
      .map((path) => ({ path, id: record.stopIds[path] })),
    answers: record.answers,
    seenQuestions: record.seenQuestions,
    solvedTasks: record.solvedTasks,
  }
}

/** Two records with the same key belong to one lecture. */
export const keyOfLectureProgress = ({ id, lectureId }: StoredLectureProgress): string =>
  lectureId ? `#${lectureId}` : id

/** Keeps everything that either record has finished. The lecture continues where more stops are finished. */
export function mergeLectureProgress<Progress extends StoredLectureProgress>(
  imported: Progress,
  local: Progress,
): Progress {
  const [stopIds, seenQuestions] = [imported.stopIds ?? local.stopIds, imported.seenQuestions ?? local.seenQuestions]
  const solvedTasks = distinctItems([...(imported.solvedTasks ?? []), ...(local.solvedTasks ?? [])])
  return {
    ...(imported.finished.length > local.finished.length ? imported : local),
    finished: distinctItems([...imported.finished, ...local.finished]),
    answers: mergeProgressItems(imported.answers, local.answers, ({ question }) => question),
    ...(solvedTasks.length > 0 && { solvedTasks }),
    ...(stopIds && { stopIds: { ...stopIds, ...local.stopIds } }),
    ...(seenQuestions && { seenQuestions: distinctItems([...seenQuestions, ...(local.seenQuestions ?? [])]) }),
  }
}
