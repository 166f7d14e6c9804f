import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findLectureStudyProgress, useStudyProgress } from '../../progress/studyProgress.ts'
import { copyLectureLink } from '../lectureLink.ts'
import { findLectureStopOfScreen, useLecture } from '../lectureStore.ts'
import { showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'
import { formatStudyProgressId } from './recordStudy.ts'
import { listStudyStops } from './studyStops.ts'

/**
 * Opens a lecture in self-study mode. Returns false if it has no such stop.
 *
 * @param stopNumber counts from 1. By default, the student continues at the stop that was open last.
 */
export async function studyLecture(id: string, lecture: LectureDocument, stopNumber?: number): Promise<boolean> {
  const stops = listStudyStops(lecture)
  const progress = findLectureStudyProgress(useStudyProgress.getState(), formatStudyProgressId(id, lecture.title))
  const isAllFinished = stops.every(({ key }) => progress?.finished.includes(key))
  const last = stops.find(({ key }) => key === progress?.current && !isAllFinished)
  const start = stopNumber === undefined ? (last ?? stops[0]) : stops[stopNumber - 1]
  if (start === undefined) return false
  useLecture.setState({ id, lecture, isStudying: true })
  await showScreenOfOpenLecture(start.screen)
  return true
}

export function copyLinkToStudiedStop(): void {
  const { lecture, screen } = useLecture.getState()
  if (lecture === undefined || screen === undefined) return
  const stop = findLectureStopOfScreen(lecture, screen)
  const stopNumber = listStudyStops(lecture).findIndex((other) => other.stop === stop) + 1
  copyLectureLink(lecture, `/study/${stopNumber}`)
}
