import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findBuiltInLectureId } from '../../lecture/loadLecture.ts'

/** Whether a lecture is a teacher's own assignment. It holds answers that are not public, so no URL may contain it. */
export const isOwnAssignment = (lecture: LectureDocument): boolean =>
  lecture.assignment !== undefined && !lecture.assignment.student_copy && findBuiltInLectureId(lecture) === undefined
