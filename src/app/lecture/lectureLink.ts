import { type LectureDocument, toLectureFile } from '../../engine/lecture/lecture.ts'
import { MAX_LINK_LENGTH } from '../../store/url/link.ts'
import { compressForUrl } from '../../store/url/urlCompression.ts'
import { toAbsoluteLink } from '../routing/links.ts'
import { OWN_LECTURE_ID } from './lectureStore.ts'
import { findBuiltInLectureId } from './loadLecture.ts'

/** Returns the URL path that opens a lecture's overview. Unless the lecture is built in, the path holds all of it. */
export function formatLecturePath(lecture: LectureDocument): string {
  return `/${findBuiltInLectureId(lecture) ?? `${OWN_LECTURE_ID}/~${compressForUrl(toLectureFile(lecture))}`}`
}

/** Returns the absolute URL of a lecture. Check it with `isLectureLinkTooLong` before you offer it to the user. */
export const formatLectureLink = (lecture: LectureDocument): string => toAbsoluteLink(formatLecturePath(lecture))

/** Whether the app would refuse to open a lecture link. */
export const isLectureLinkTooLong = (link: string): boolean => link.length - link.indexOf('#') - 1 > MAX_LINK_LENGTH
