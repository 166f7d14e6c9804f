import type { FinishedRun, RunChange, StoryValue } from '../story/labStory.ts'
import type { OutcomeValue } from '../story/outcome.ts'

/** A value that differs between a run and its repetition. Either run may lack the value. */
export interface OutcomeDifference {
  readonly id: string
  readonly label: string
  readonly value: OutcomeValue | undefined
  readonly without: OutcomeValue | undefined
}

/** The result of running a scenario again without some changes. It is one column of the outcome's table. */
export interface CauseExperiment {
  /** One change, or several changes that are each enough for the values in `explainedIds`. */
  readonly changes: readonly [RunChange, ...RunChange[]]
  /** The later faults that cannot happen without `changes`, such as the loss of a message that is no longer sent. */
  readonly alsoRemoved: readonly RunChange[]
  readonly repeated: FinishedRun
  /** The values that differ, the most important first. */
  readonly differences: readonly OutcomeDifference[]
  /** The values that these changes may be blamed for. */
  readonly explainedIds: ReadonlySet<string>
}

/** A run with its outcome, and the evidence for its causes. */
export interface TestedRun {
  readonly run: FinishedRun
  readonly outcome: readonly StoryValue[]
  /** The user's changes come first. Empty until the experiments have ended, and for a run that is too large to repeat. */
  readonly experiments: readonly CauseExperiment[]
  /** The user's changes, and the values that differ without all of them. Undefined if that run was not simulated. */
  readonly withoutUser?: { readonly changes: readonly RunChange[]; readonly differences: readonly OutcomeDifference[] }
}
