import type { AllowedChallengeAction, RunResultCheck, ScenarioKeyStep } from '../scenario/scenario.ts'

/** One screen of a lecture. It has at most one of `choices` and `task`. */
export interface LectureKeyStep extends ScenarioKeyStep {
  /** Identifies a question, a task, or an assignment's practice problem. Other screens have no ID. */
  readonly id?: string
  /** The points of an assignment's item. The default is 1. */
  readonly points?: number
  /** The content below the headline of a text screen, or beside the figure of a run or page. */
  readonly body?: TextScreenBody
  /** Makes the headline a question. */
  readonly choices?: readonly QuestionChoice[]
  /** If true, the screen shows the answer to the question before it, so the choices stay visible. */
  readonly answer?: boolean
  readonly task?: LectureTask
}

export interface TextScreenBody {
  readonly paragraph?: string
  readonly list?: readonly string[]
  readonly code?: string
  /** `src` is a `data:` URL, so that the image needs no request. */
  readonly image?: { readonly src: string; readonly alt: string }
}

export interface QuestionChoice {
  readonly text: string
  readonly correct?: boolean
  /** Only the students' copy of an assignment has none. */
  readonly explanation?: string
}

/** Asks the student to change the run or page. A challenge provides the goals, hints and solution that are omitted. */
export interface LectureTask {
  readonly goals?: readonly TaskGoal[]
  /** Names the control to use, such as "Click a node to crash it". */
  readonly how?: string
  readonly hints?: readonly string[]
  /** Explains why a solution works. */
  readonly success?: string
  /** The number of actions after which the run continues to its end. */
  readonly moves?: number
  /** In the students' copy of an assignment, the moves that the grader accepts. The list may be empty. */
  readonly allowed?: readonly AllowedChallengeAction[]
  /** In the students' copy, whether a move may have the node "all". */
  readonly may_target_all?: true
  readonly settings?: readonly TaskSetting[]
  /** The functions of a MapReduce job that the student can edit in the task panel. */
  readonly functions?: readonly string[]
  /** A second input for the job. On it, the student's functions must give the same output as the solution's. */
  readonly hidden_input?: string
  readonly solution?: TaskSolution
}

export interface TaskGoal {
  readonly says: string
  readonly check: readonly RunResultCheck[]
  readonly ever?: boolean
  /** The reasons why an attempt may miss the goal. The first reason whose checks pass is shown. */
  readonly misses?: readonly { readonly says: string; readonly check: readonly RunResultCheck[] }[]
}

/** A field of the scenario's `config` that the student can set in the task panel. */
export interface TaskSetting {
  readonly name: string
  readonly label: string
  readonly values: readonly (number | boolean | string | object)[]
  /** The text of each value's button. */
  readonly names?: readonly string[]
  readonly unit?: string
}

export interface TaskSolution {
  readonly actions?: readonly Readonly<Record<string, unknown>>[]
  readonly config?: Readonly<Record<string, unknown>>
  /** The URL state that solves a task on a page. */
  readonly at?: string
}
