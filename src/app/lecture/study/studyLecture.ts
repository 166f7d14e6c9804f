import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { setPredictMode } from '../../../features/predict/quizControls.ts'
import { findLectureStudyProgress, findStopToContinue, useStudyProgress } from '../../progress/studyProgress.ts'
import { useQuestionStates } from '../activity/questionState.ts'
import { useLecture } from '../lectureStore.ts'
import { showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'
import { formatStudyProgressId } from './recordStudy.ts'
import { listStudyStops } from './studyStops.ts'

/**
 * Opens a lecture in self-study mode. Does nothing if it has no such stop.
 *
 * @param stopNumber counts from 1. By default, the student continues at the stop that was open last.
 */
export async function studyLecture(id: string, lecture: LectureDocument, stopNumber?: number): Promise<void> {
  const stops = listStudyStops(lecture)
  const progress = findLectureStudyProgress(useStudyProgress.getState(), formatStudyProgressId(id, lecture.title))
  const keys = stops.map(({ key }) => key)
  const start = stops[stopNumber === undefined ? findStopToContinue(keys, progress) : stopNumber - 1]
  if (start === undefined) return
  useQuestionStates.setState({}, true)
  // A chapter asks its own questions, so Predict would add a second set of answers.
  setPredictMode(false)
  useLecture.setState({ id, lecture, isStudying: true })
  await showScreenOfOpenLecture(start.screen)
}
