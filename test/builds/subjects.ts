import { labContents } from '../e2e/support/labContents.ts'
import { LECTURE_AND_CHAPTER_IDS, publicLecture } from '../support/lectures.ts'

/** A lesson, whose key steps follow its only path, or a stop of a lecture, with a path for each screen. */
export interface Subject {
  readonly name: string
  readonly paths: readonly string[]
  readonly isLesson: boolean
  /** For each path, whether a question, a task or a text appears beside the figure. */
  readonly hasPanel?: readonly boolean[]
}

export async function listSubjects(): Promise<Subject[]> {
  const lessons = labContents
    .flatMap(({ places }) => places)
    .map((place) => ({ name: place.split('/')[1], paths: [`/${place}/0/x/key-steps`], isLesson: true }))
  const lectures = await Promise.all(LECTURE_AND_CHAPTER_IDS.map((id) => publicLecture(id)))
  const stops = LECTURE_AND_CHAPTER_IDS.flatMap((lectureId, i) =>
    lectures[i].sections
      .flatMap(({ stops }) => stops)
      .map(({ id, beats, kind }) => ({
        name: `${lectureId}-${id}`,
        paths: beats.map((_, screen) => `/${lectureId}/screen/${id}/${screen + 1}`),
        isLesson: false,
        hasPanel: beats.map(
          (keyStep) => (kind === 'run' || kind === 'page') && (keyStep.kind !== 'plain' || keyStep.body !== undefined),
        ),
      })),
  )
  return [...lessons, ...stops]
}
