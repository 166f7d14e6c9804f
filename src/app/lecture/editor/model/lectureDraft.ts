import {
  LECTURE_SCHEMA_VERSION,
  type LectureDocument,
  type LectureScreen,
  type LectureSection,
  type LectureStop,
} from '../../../../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../../../../engine/lecture/lectureKeyStep.ts'
import { idsOfItems } from '../../../../engine/text/collections.ts'
import { isKeyStepAfterQuestion } from '../../../../loading/lectureKeyStepErrors.ts'

/** Identifies a section, stop or key step in the editor, even after reordering. These ids are not saved in files. */
export type DraftItemId = number

export interface DraftKeyStep extends LectureKeyStep {
  readonly id: DraftItemId
  /** The headline that the Reset button restores. */
  readonly originalClaim: string
}

export interface DraftLectureStop extends LectureStop {
  readonly id: DraftItemId
  readonly beats: readonly DraftKeyStep[]
}

export interface DraftSection extends LectureSection {
  readonly id: DraftItemId
  readonly stops: readonly DraftLectureStop[]
}

/** A lecture in the editor. */
export interface LectureDraft extends LectureDocument {
  readonly sections: readonly DraftSection[]
}

/** Where a section, stop or key step is in the draft. For a stop, `keyStep` is the stop's first key step. */
interface DraftLocation {
  readonly section: DraftSection
  readonly stop?: DraftLectureStop
  readonly keyStep?: DraftKeyStep
  readonly screen: LectureScreen
}

export const EMPTY_LECTURE: LectureDocument = {
  schema: LECTURE_SCHEMA_VERSION,
  title: 'Untitled lecture',
  sections: [{ title: 'Introduction', stops: [] }],
}

let lastId = 0

export function createDraftKeyStep(keyStep: LectureKeyStep, originalClaim = keyStep.claim): DraftKeyStep {
  return { ...keyStep, id: ++lastId, originalClaim }
}

export function createDraftLectureStop(stop: LectureStop, originalClaims: string[] = []): DraftLectureStop {
  const keySteps = stop.beats.map((keyStep) => createDraftKeyStep(keyStep, originalClaims.shift()))
  return { ...stop, id: ++lastId, beats: keySteps }
}

export function createDraftSection(section: LectureSection, originalClaims: string[] = []): DraftSection {
  return { ...section, id: ++lastId, stops: section.stops.map((stop) => createDraftLectureStop(stop, originalClaims)) }
}

/** @param originalClaims the headline of each key step before the user edited it. Only a stored draft has them. */
export function createLectureDraft(lecture: LectureDocument, originalClaims: readonly string[] = []): LectureDraft {
  const remaining = [...originalClaims]
  return { ...lecture, sections: lecture.sections.map((section) => createDraftSection(section, remaining)) }
}

export const listDraftStops = ({ sections }: LectureDraft): DraftLectureStop[] => sections.flatMap(({ stops }) => stops)

export const listOriginalHeadlines = (draft: LectureDraft): string[] =>
  listDraftStops(draft).flatMap(({ beats }) => beats.map(({ originalClaim }) => originalClaim))

/** Whether the screens before a key step allow it to be an answer: a question, and then only answers. */
export function followsQuestion({ stops }: DraftSection, id: DraftItemId): boolean {
  const index = stops.findIndex(({ beats }) => idsOfItems(beats).includes(id))
  return isKeyStepAfterQuestion(stops, index, idsOfItems(stops[index]?.beats ?? []).indexOf(id))
}

function withoutBlankLines(lines: readonly string[] | undefined): string[] | undefined {
  const filled = lines?.filter((line) => line.trim() !== '')
  return filled?.length === 0 ? undefined : filled
}

/**
 * Removes the fields that only the editor uses, and anything that is only allowed while editing. So the result is valid
 * even if an answer has been moved away from its question, and the draft remembers the answer until it is moved back.
 */
export function draftToLecture(draft: LectureDraft): LectureDocument {
  const toSection = (section: DraftSection) => {
    const toKeyStep = ({ id, originalClaim: _claim, ...keyStep }: DraftKeyStep): LectureKeyStep => {
      const { answer, body, task } = keyStep
      return {
        ...keyStep,
        ...(answer && !followsQuestion(section, id) && { answer: undefined }),
        ...(body?.list && { body: { ...body, list: withoutBlankLines(body.list) } }),
        ...(task?.hints?.length && { task: { ...task, hints: withoutBlankLines(task.hints) } }),
      }
    }
    const toStop = ({ id: _id, ...stop }: DraftLectureStop) => ({ ...stop, beats: stop.beats.map(toKeyStep) })
    const { id: _id, ...fields } = section
    return { ...fields, stops: section.stops.map(toStop) }
  }
  return { ...draft, sections: draft.sections.map(toSection) }
}

export function locateDraftItem(draft: LectureDraft, id: DraftItemId | undefined): DraftLocation | undefined {
  for (const [i, section] of draft.sections.entries()) {
    if (section.id === id) return { section, screen: { section: i } }
    for (const [j, stop] of section.stops.entries()) {
      const k = stop.id === id ? 0 : stop.beats.findIndex((keyStep) => keyStep.id === id)
      if (k >= 0) return { section, stop, keyStep: stop.beats[k], screen: { section: i, stop: j, keyStep: k } }
    }
  }
  return undefined
}
