import type { LectureDocument } from '../engine/lecture/lecture.ts'
import type { LectureSectionWithOptionalIds, LectureStopWithOptionalId } from '../engine/lecture/lectureIds.ts'
import type { LectureKeyStep, LectureTask } from '../engine/lecture/lectureKeyStep.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { fnv1aHash } from '../engine/text/fnv1aHash.ts'
import {
  findHiddenInputGenerator,
  type HiddenInputGenerator,
  isGeneratedInput,
  normalizeSpaces,
  readGivenInput,
} from './hiddenInputGenerators.ts'
import { type AssignmentItem, listAssignmentItems } from './items.ts'

type StopWithScenario = Pick<LectureStopWithOptionalId, 'scenario'>

/** The hash of the server log that every copy of version 1.0 contains. Stored assignments still have that input. */
const PUBLISHED_INPUT_HASH = 2952922642

/** Says why a code task has no second input that is secret. Returns undefined if it has one, or has no functions. */
export function findHiddenInputFlaw(
  { scenario }: StopWithScenario,
  task: LectureTask,
): 'missing' | 'public' | undefined {
  if (!task.functions) return undefined
  if (task.hidden_input === undefined)
    return task.generates_input && findHiddenInputGenerator(scenario) ? undefined : 'missing'
  const words = normalizeSpaces(task.hidden_input)
  return fnv1aHash(words) === PUBLISHED_INPUT_HASH || words === readGivenInput(scenario) ? 'public' : undefined
}

export const HIDDEN_INPUT_WARNINGS = {
  missing: 'The task has no hidden input, so code that only prints the expected output can earn full marks.',
  public: 'The hidden input is public, so code that only prints the expected outputs can earn full marks.',
} as const

export interface HiddenInputWarning {
  readonly itemId: string
  readonly reason: string
}

/** Lists the code tasks whose scores the teacher should not trust without reading the code. */
export function listHiddenInputWarnings(assignment: LectureDocument): HiddenInputWarning[] {
  return listAssignmentItems(assignment).flatMap(({ id, stop, keyStep }) => {
    const flaw = keyStep.kind === 'task' && findHiddenInputFlaw(stop, keyStep.task)
    return flaw ? [{ itemId: id, reason: HIDDEN_INPUT_WARNINGS[flaw] }] : []
  })
}

/** Returns the task with a random hidden input, which follows from nothing that students have. */
export function withGeneratedInput(
  { generates_input: _replaced, ...task }: LectureTask,
  generate: HiddenInputGenerator,
): LectureTask {
  return { ...task, hidden_input: generate(crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) }
}

/** Gives each built-in code task a hidden input of its own. A secret input that the teacher has typed stays. */
export function withNewHiddenInputs<Lecture extends { readonly sections: readonly LectureSectionWithOptionalIds[] }>(
  lecture: Lecture,
): Lecture {
  function renew(keyStep: LectureKeyStep, stop: StopWithScenario): LectureKeyStep {
    if (keyStep.kind !== 'task') return keyStep
    const { task } = keyStep
    const generate = task.functions && findHiddenInputGenerator(stop.scenario)
    if (!generate) return keyStep
    const isTyped = task.hidden_input !== undefined && !isGeneratedInput(task.hidden_input, generate)
    return isTyped && !findHiddenInputFlaw(stop, task)
      ? keyStep
      : { ...keyStep, task: withGeneratedInput(task, generate) }
  }
  const sections = lecture.sections.map((section) => ({
    ...section,
    stops: section.stops.map((stop) => ({ ...stop, beats: stop.beats.map((keyStep) => renew(keyStep, stop)) })),
  }))
  return { ...lecture, sections }
}

/**
 * Returns the second input on which the grader runs a job. A prepared assignment is public and cannot hide a text, so
 * its input follows from the job: the same code always gets the same input, but code that quotes it gets another.
 */
export function chooseHiddenInput(
  { stop, keyStep: { task } }: AssignmentItem<'task'>,
  job: unknown,
): string | undefined {
  const generate = task.generates_input && findHiddenInputGenerator(stop.scenario)
  return task.hidden_input ?? generate?.(fnv1aHash(toCanonicalJson(job)) >>> 0)
}
