import type { ScenarioAction } from '../scenario/scenario.ts'
import { APP_VERSION } from '../version.ts'

export const HAND_IN_SCHEMA_VERSION = 'clusterscope-handin/1'

export const MAX_STUDENT_ID_LENGTH = 100

/**
 * The typed text, or the text of the chosen choice as the student saw it, so that the teacher can reorder the choices
 * later. "Select all that apply" has a list of such texts.
 */
export type QuestionAnswer = string | readonly string[]

export interface ProblemAnswer {
  /** The seed of the problem that the student saw. The grader computes the seed itself, and only compares the two. */
  readonly seed: number
  /** The text that the student entered for each part. */
  readonly entries: readonly string[]
}

export interface TaskAnswer {
  /** The actions that the student added to the run, each with its `at_step`. */
  readonly moves?: readonly ScenarioAction[]
  /** The values of the task's settings, by their `name`. */
  readonly settings?: Readonly<Record<string, unknown>>
  /** The source of the task's functions, by their name. */
  readonly functions?: Readonly<Record<string, string>>
  /** The text in the editor of each function, where it differs from `functions`. The grader ignores it. */
  readonly typed_code?: Readonly<Record<string, string>>
  /** The URL state of a task on a page. */
  readonly at?: string
}

export type ItemAnswer = QuestionAnswer | ProblemAnswer | TaskAnswer

/** The file that a student hands in. It holds answers, never scores. */
export interface HandIn {
  readonly schema: typeof HAND_IN_SCHEMA_VERSION
  /** The `id` of the assignment. */
  readonly assignment: string
  readonly student: string
  /** The answers by item ID. In a file from a student, each must be validated for its item. */
  readonly answers: Readonly<Record<string, unknown>>
}

/** Returns the file of a hand-in, which also records the version of the app that wrote it. */
export const serializeHandIn = ({ schema, assignment, student, answers }: HandIn): string =>
  `${JSON.stringify({ schema, version: APP_VERSION, assignment, student, answers }, null, 2)}\n`
