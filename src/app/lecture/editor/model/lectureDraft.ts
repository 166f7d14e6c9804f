import {
  LECTURE_SCHEMA_VERSION,
  type LectureDocument,
  type LectureScreen,
  type LectureSection,
  type LectureStop,
} from '../../../../engine/lecture/lecture.ts'
import {
  type LectureSectionWithOptionalIds,
  type LectureStopWithOptionalId,
  type LectureWithOptionalIds,
  withLectureIds,
} from '../../../../engine/lecture/lectureIds.ts'
import {
  isItemKind,
  isKeyStepAfterQuestion,
  type LectureKeyStep,
  type LectureTask,
} from '../../../../engine/lecture/lectureKeyStep.ts'
import { idsOfItems } from '../../../../engine/text/collections.ts'
import { fillInSubjectsOfStop } from '../../../../loading/fillInSubjects.ts'
import type { AnswerFields } from './answerKinds.ts'

/** The ID of a section, stop or key step. In the editor, every key step has an ID, but files keep it only for questions, tasks and an assignment's problems. */
export type DraftItemId = string

/** The user's work for other kinds of screen or answer. It returns with its kind, but no file or storage holds it. */
interface FieldsOfOtherKinds {
  /** The latest answer of each kind, latest first. */
  readonly answers?: readonly AnswerFields[]
  readonly task?: LectureTask
  /** The question for the class. */
  readonly question?: string
}

export type DraftKeyStep = LectureKeyStep & {
  readonly id: DraftItemId
  /** Stays while the screen is not an item, in case the user makes it one again. */
  readonly points?: number
  /** The headline that the Reset button restores. */
  readonly originalClaim: string
  readonly otherKinds?: FieldsOfOtherKinds
}

export type DraftLectureStop = LectureStop<DraftKeyStep>

export interface DraftSection extends LectureSection {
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

export const EMPTY_LECTURE: LectureWithOptionalIds = {
  schema: LECTURE_SCHEMA_VERSION,
  title: 'Untitled lecture',
  formulas: true,
  sections: [{ title: 'Introduction', stops: [] }],
}

/** The ID is random, so that a new item never inherits the progress or the links of a deleted item. */
export const createRandomLectureId = (kind: 'lecture' | 'assignment' | 'section' | 'stop' | 'screen'): string =>
  `${kind}-${Array.from(crypto.getRandomValues(new Uint16Array(3)), (part) => part.toString(36)).join('')}`

/** Creates a new key step. A copy of a key step gets its own ID. */
export function createDraftKeyStep(keyStep: LectureKeyStep): DraftKeyStep {
  return { ...keyStep, id: createRandomLectureId('screen'), originalClaim: keyStep.claim }
}

export function createDraftLectureStop(stop: LectureStopWithOptionalId): DraftLectureStop {
  return { ...stop, id: createRandomLectureId('stop'), beats: stop.beats.map(createDraftKeyStep) }
}

export function createDraftSection(section: LectureSectionWithOptionalIds): DraftSection {
  return { ...section, id: createRandomLectureId('section'), stops: section.stops.map(createDraftLectureStop) }
}

/**
 * Prepares a lecture for editing. Its items keep their IDs.
 *
 * @param originalClaims the headline of each key step before the user edited it. Only a stored draft has them.
 */
export function createLectureDraft(
  source: LectureWithOptionalIds,
  originalClaims: readonly string[] = [],
): LectureDraft {
  const remaining = [...originalClaims]
  const toKeyStep = (keyStep: LectureKeyStep): DraftKeyStep => ({
    ...keyStep,
    id: keyStep.id ?? createRandomLectureId('screen'),
    originalClaim: remaining.shift() ?? keyStep.claim,
  })
  const lecture = withLectureIds(source)
  const sections = lecture.sections.map((section) => ({
    ...section,
    stops: section.stops.map((stop) => ({ ...stop, beats: stop.beats.map(toKeyStep) })),
  }))
  return { ...lecture, sections }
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

function withoutUnfinishedFields(keyStep: LectureKeyStep, mayBeAnswer: () => boolean): LectureKeyStep {
  switch (keyStep.kind) {
    case 'answer':
      return mayBeAnswer() ? keyStep : { ...keyStep, kind: 'plain' }
    case 'task': {
      const { task } = keyStep
      return task.hints?.length ? { ...keyStep, task: { ...task, hints: withoutBlankLines(task.hints) } } : keyStep
    }
    case 'plain':
    case 'question':
    case 'problem':
      return keyStep
  }
}

/**
 * Removes the fields that only the editor uses, and anything that is only allowed while editing. So the result is valid
 * even if an answer has been moved away from its question, and the draft remembers the answer until it is moved back.
 */
export function draftToLecture(draft: LectureDraft): LectureDocument {
  const toSection = (section: DraftSection) => {
    const toKeyStep = ({ id, originalClaim: _claim, otherKinds: _other, ...keyStep }: DraftKeyStep): LectureKeyStep => {
      const isAssignment = draft.assignment !== undefined
      const isItem = isItemKind(keyStep.kind, isAssignment)
      const finished = {
        ...(isItem && { id }),
        // The kind keeps an assignment's answer out of the students' copy, wherever the screen is.
        ...withoutUnfinishedFields(keyStep, () => isAssignment || followsQuestion(section, id)),
        ...(!isItem && keyStep.points !== undefined && { points: undefined }),
      }
      if (!finished.body?.list) return finished
      return { ...finished, body: { ...finished.body, list: withoutBlankLines(finished.body.list) } }
    }
    const toStop = (stop: DraftLectureStop) => fillInSubjectsOfStop({ ...stop, beats: stop.beats.map(toKeyStep) })
    return { ...section, stops: section.stops.map(toStop) }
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
