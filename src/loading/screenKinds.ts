import type { StopFields, StopKind } from '../engine/lecture/lecture.ts'
import type { LectureStopWithOptionalId } from '../engine/lecture/lectureIds.ts'
import type { ScreenKind } from '../engine/lecture/lectureKeyStep.ts'

/** The fields from which the kind of a stop follows in a file. */
type WrittenSource = Partial<Record<'scenario' | 'page' | 'text' | 'practice' | 'pdf', unknown>>

export interface WrittenKeyStep extends Partial<Record<'choices' | 'entry' | 'answer' | 'task', unknown>> {
  readonly at?: string | undefined
}

const STOP_FIELDS: Record<StopKind, keyof WrittenSource> = {
  run: 'scenario',
  page: 'page',
  text: 'text',
  practice: 'practice',
  pdf: 'pdf',
}

/** A key step has the first kind whose test it passes. */
const SCREEN_TESTS: Record<ScreenKind, (keyStep: WrittenKeyStep, stop: WrittenSource) => boolean> = {
  question: ({ choices, entry }) => (choices ?? entry) !== undefined,
  answer: ({ answer }) => answer === true,
  task: ({ task }) => task !== undefined,
  problem: (_, { practice }) => practice !== undefined,
  plain: () => true,
}

export const findScreenKind = (keyStep: WrittenKeyStep, stop: WrittenSource): ScreenKind =>
  (Object.keys(SCREEN_TESTS) as ScreenKind[]).find((kind) => SCREEN_TESTS[kind](keyStep, stop)) as ScreenKind

/** Gives a valid stop of a file, and each of its key steps, a kind in place of the marks `text` and `answer`. */
export function withKinds(stop: StopFields<WrittenKeyStep> & WrittenSource): LectureStopWithOptionalId {
  const { text: _text, beats, ...fields } = stop
  return {
    ...fields,
    kind: (Object.keys(STOP_FIELDS) as StopKind[]).find((kind) => stop[STOP_FIELDS[kind]] !== undefined),
    beats: beats.map((written) => {
      const { answer: _answer, ...keyStep } = written
      return {
        ...keyStep,
        ...(keyStep.entry !== undefined && { choices: [] }),
        kind: findScreenKind(written, stop),
        at: keyStep.at ?? '',
      }
    }),
  } as LectureStopWithOptionalId
}
