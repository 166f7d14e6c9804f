import type { Recording } from '../../engine/record/recording.ts'
import type { TestedRun } from '../../narration/causes/experiment.ts'
import { withoutExperiments } from '../../narration/causes/measureOutcome.ts'
import { buildOutcomeTable, type OutcomeTableContent } from '../../narration/causes/outcomeTable.ts'
import { type Conclusion, concludeRun } from '../../narration/story/concludeRun.ts'
import type { FinishedRun } from '../../narration/story/labStory.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { askedMeasureOf } from './askedQuestion.ts'
import { finishedRunOf } from './finishedRunOf.ts'
import type { LoadedRun } from './openRun.ts'

export interface ExperimentResults {
  readonly tested: TestedRun
  /** Whether the run has changes, but is too large to repeat without them. */
  readonly isTooLarge: boolean
}

/** The complete recordings whose cause experiments have ended. `testCauses` fills it. */
export const experimentResults = new WeakMap<Recording, ExperimentResults>()

const untestedRuns = new WeakMap<FinishedRun, TestedRun>()

/** Returns the outcome of the open run, with its experiments once they have ended. */
export function testedRunOf(opened: LoadedRun): TestedRun {
  const run = finishedRunOf(opened)
  return (
    experimentResults.get(opened.recording)?.tested ??
    getOrCompute(untestedRuns, run, () => withoutExperiments(opened.protocol, run))
  )
}

const conclusions = new WeakMap<TestedRun, Map<string | undefined, Conclusion | undefined>>()

/** Returns the conclusion of the open run. If the user has asked a question, the conclusion starts with the answer. */
export function conclusionOf(opened: LoadedRun): Conclusion | undefined {
  const [tested, measure] = [testedRunOf(opened), askedMeasureOf(opened)]
  const byMeasure = getOrCompute(conclusions, tested, () => new Map())
  return getOrCompute(byMeasure, measure, () => concludeRun(opened.protocol, tested, measure))
}

const tables = new WeakMap<object, OutcomeTableContent>()

/** Returns the table of the open run's outcome, which starts with the values of its conclusion. */
export function outcomeTableOf(opened: LoadedRun): OutcomeTableContent {
  const [tested, conclusion] = [testedRunOf(opened), conclusionOf(opened)]
  const toldIds = conclusion?.statements.map(({ value }) => value.id) ?? []
  return getOrCompute(tables, conclusion ?? tested, () => buildOutcomeTable(tested, toldIds))
}
