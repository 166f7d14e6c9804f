import outlines from 'virtual:lecture-outlines'
import { findById, idsOfItems } from '../../engine/text/collections.ts'
import { findTopicOfChapter, TOPICS_IN_STUDY_ORDER } from '../../labs/topics.ts'
import { PREPARED_LECTURES } from '../lecture/lectureTitles.ts'
import type { StudyProgress } from '../progress/studyProgress.ts'
import { chooseLectureToStudy, computeLectureStudyStatus, type LectureStudyStatus } from './lectureStudyStatus.ts'

export interface StudySuggestion {
  readonly url: string
  readonly label: string
  readonly caption: string
  readonly title: string | undefined
  /** The ID of the suggested chapter or lecture. */
  readonly lectureId?: string
}

const ALL_FINISHED: StudySuggestion = {
  url: '#/practice',
  label: 'Practice for the exam',
  caption: 'You have finished every chapter',
  title: 'Solve problems with new numbers',
}

const listStatuses = (titles: readonly { id: string }[], progress: StudyProgress): LectureStudyStatus[] =>
  idsOfItems(titles)
    .flatMap((id) => findById(outlines, id) ?? [])
    .map((outline) => computeLectureStudyStatus(outline, progress))

export const listChapterStatuses = (progress: StudyProgress): LectureStudyStatus[] =>
  listStatuses(
    TOPICS_IN_STUDY_ORDER.flatMap(({ chapter }) => chapter ?? []),
    progress,
  )

export const listLectureStatuses = (progress: StudyProgress): LectureStudyStatus[] =>
  listStatuses(PREPARED_LECTURES, progress)

/** Returns what the student should do next. The home page and the end of a chapter both show it. */
export function suggestWhatToStudy(progress: StudyProgress): StudySuggestion {
  const startedLectures = listLectureStatuses(progress).filter(({ action }) => action === 'Continue')
  const next = chooseLectureToStudy([...listChapterStatuses(progress), ...startedLectures])
  if (next === undefined) return ALL_FINISHED
  const { lecture, stops, current, action, url } = next
  const name = findTopicOfChapter(lecture.id)?.title ?? lecture.title
  const isStarted = action === 'Continue'
  return {
    url,
    label: isStarted ? `Continue: ${name}, ${current + 1} of ${stops.length}` : `Next chapter: ${name}`,
    caption: isStarted ? 'Next step' : 'First step',
    title: stops[current]?.title,
    lectureId: lecture.id,
  }
}
