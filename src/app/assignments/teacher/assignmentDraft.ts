import { withNewHiddenInputs } from '../../../assignments/hiddenInputs.ts'
import { LECTURE_SCHEMA_VERSION } from '../../../engine/lecture/lecture.ts'
import type { LectureSectionWithOptionalIds } from '../../../engine/lecture/lectureIds.ts'
import {
  createDraftSection,
  createRandomLectureId,
  type LectureDraft,
} from '../../lecture/editor/model/lectureDraft.ts'
import type { ItemOffer } from './itemOffers.ts'

const MAX_SHARED_SEED = 9_999

/** Returns the `at` of a problem that has the same numbers for every student. */
export const createSharedSeed = (): string =>
  String(1 + ((crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % MAX_SHARED_SEED))

export function toAssignmentSection(
  title: string,
  offers: readonly ItemOffer[],
  hasPersonalNumbers: boolean,
): LectureSectionWithOptionalIds {
  const stops = offers.map(({ kind, stop }) =>
    kind === 'problem' && !hasPersonalNumbers
      ? { ...stop, beats: stop.beats.map((keyStep) => ({ ...keyStep, at: createSharedSeed() })) }
      : stop,
  )
  return { title, stops }
}

/** Appends the stops of each section to the draft's section with the same title, or else as a new section. */
export function addAssignmentSections(
  draft: LectureDraft,
  added: readonly LectureSectionWithOptionalIds[],
): LectureDraft {
  const sections = [...draft.sections]
  for (const section of withNewHiddenInputs({ sections: added }).sections.map(createDraftSection)) {
    const index = sections.findIndex(({ title }) => title === section.title)
    const existing = sections[index]
    if (existing) sections[index] = { ...existing, stops: [...existing.stops, ...section.stops] }
    else sections.push(section)
  }
  return { ...draft, sections }
}

export function createAssignmentDraft(title: string, sections: readonly LectureSectionWithOptionalIds[]): LectureDraft {
  const id = createRandomLectureId('assignment')
  // The general hint of a problem could answer one of the teacher's own questions.
  const hints = sections.some(({ stops }) => stops.length > 0)
  const empty = { schema: LECTURE_SCHEMA_VERSION, id, title, formulas: true, assignment: { hints } } as const
  return addAssignmentSections({ ...empty, sections: [] }, sections)
}
