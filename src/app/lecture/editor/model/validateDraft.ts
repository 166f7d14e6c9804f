import { type LectureDocument, serializeLecture } from '../../../../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../../../engine/lecture/lectureSchema.ts'
import type { ValidationError } from '../../../../engine/scenario/createExpectedGotError.ts'
import { findKeyStepErrors } from '../../../../loading/lectureKeyStepErrors.ts'
import { parseLectureFile } from '../../../../loading/readLecture.ts'
import { cacheByIdentity } from '../../../../protocols/collections.ts'
import { type DraftLectureStop, type LectureDraft, listDraftStops } from './lectureDraft.ts'
import { draftToTruncatedLecture } from './longTexts.ts'

function findLectureErrors(lecture: LectureDocument): readonly ValidationError[] {
  const parsed = parseLectureFile(serializeLecture(lecture))
  if (!parsed.ok) return parsed.errors
  return parsed.file.sections.flatMap(({ stops }, i) =>
    stops.flatMap((stop, j) => findKeyStepErrors(stop, `sections[${i}].stops[${j}]`, lecture.assignment)),
  )
}

/** Finds the errors that a draft would have as a lecture file. A text that is too long is no error. */
export const findDraftErrors = (draft: LectureDraft): readonly ValidationError[] =>
  findLectureErrors(draftToTruncatedLecture(draft).lecture)

const countCharacters = cacheByIdentity((stop: DraftLectureStop): number => JSON.stringify(stop, null, 2).length)

/** A file indents its stops further, which can make them three times as long. */
const isFarBelowSizeLimit = (draft: LectureDraft): boolean =>
  listDraftStops(draft).reduce((sum, stop) => sum + countCharacters(stop), 0) < LECTURE_LIMITS.characters / 4

/** Like `findDraftErrors`, after a key has changed one field of the valid draft `before`. Skips the unchanged stops. */
export function findErrorsAfterTyping(before: LectureDraft, draft: LectureDraft): readonly ValidationError[] {
  const { lecture } = draftToTruncatedLecture(draft)
  const sections = lecture.sections.map((section, i) => ({
    ...section,
    stops: section.stops.filter((_, j) => draft.sections[i]?.stops[j] !== before.sections[i]?.stops[j]),
  }))
  const isValid = isFarBelowSizeLimit(draft) && findLectureErrors({ ...lecture, sections }).length === 0
  // An error must name the position of its stop in the whole lecture.
  return isValid ? [] : findLectureErrors(lecture)
}
