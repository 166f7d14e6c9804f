import type { Sentence } from '../../engine/record/stepNote.ts'
import { findById } from '../../engine/text/collections.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { FAULT_ACTIONS } from '../causes/faultActions.ts'
import { measureOutcome } from '../causes/measureOutcome.ts'
import { say, wrongValueInSentence } from '../sentence.ts'
import { findAnswer, listTellableValues } from './concludeRun.ts'
import type { AnyProtocol, FinishedRun, StoryValue } from './labStory.ts'

/** The original of a longer run would take too long to record. */
const MAX_STEPS_FOR_COMPARISON = 2000

const isChanged = ({ changes, originalScenario }: FinishedRun): boolean =>
  changes.length > 0 || originalScenario !== undefined

/**
 * Returns the words with which the conclusion will begin, before its experiments have run. Only a failure has such
 * words, because the choice and the wording of a success depend on its causes. Returns undefined if there is nothing to
 * test, so that the conclusion is already complete.
 */
export function formatConclusionOpening(
  protocol: AnyProtocol,
  untested: TestedRun,
  askedMeasure?: string,
): Sentence | undefined {
  const { run } = untested
  if (!isChanged(run) && !run.scenario.actions.some((action) => FAULT_ACTIONS.has(action.do))) return undefined
  const values = listTellableValues(untested)
  const lead = findAnswer(untested, values, askedMeasure) ?? findLeadingFailure(protocol, run, values)
  const explanation = lead?.isBad ? lead.explain?.([]) : undefined
  return explanation && !explanation.written ? say`${wrongValueInSentence(explanation.outcome)}…` : []
}

/** A failure that the user has caused comes before one that the lesson already had. */
function findLeadingFailure(
  protocol: AnyProtocol,
  run: FinishedRun,
  values: readonly StoryValue[],
): StoryValue | undefined {
  if (!isChanged(run)) return values.find(({ isBad }) => isBad)
  const [first] = values
  const original = first?.isBad && run.recording.length <= MAX_STEPS_FOR_COMPARISON ? run.original : undefined
  return original && findById(measureOutcome(protocol, original), first?.id)?.isBad === false ? first : undefined
}
