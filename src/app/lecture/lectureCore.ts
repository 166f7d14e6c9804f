import type { LectureDocument, LectureStop } from '../../engine/lecture/lecture.ts'
import { withStopsIncluded } from './lectureScreens.ts'

/** Lists the stops that the core of a lecture leaves out. A lecture without such stops has only one length. */
export const listExtendedStops = ({ sections }: LectureDocument): LectureStop[] =>
  sections.flatMap(({ stops }) => stops).filter(({ extended }) => extended)

export const withExtendedStopsIncluded = (lecture: LectureDocument, isIncluded: boolean): LectureDocument =>
  withStopsIncluded(lecture, listExtendedStops(lecture), isIncluded)
