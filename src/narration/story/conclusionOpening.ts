import type { Sentence } from '../../engine/record/stepNote.ts'
import { findById } from '../../engine/text/collections.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { FAULT_ACTIONS } from '../causes/faultActions.ts'
import { measureOutcome } from '../causes/measureOutcome.ts'
import { say, wrongValueInSentence } from '../sentence.ts'
import { findAnswer, listTellableValues, rankOfValue, sortByImportance, type TellableValue } from './chooseValues.ts'
import type { AnyProtocol, FinishedRun } from './labStory.ts'
import { areSameValue } from './outcome.ts'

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

/** A failure comes first if the user has caused it, and if no more important value differs from the original run. */
function findLeadingFailure(
  protocol: AnyProtocol,
  run: FinishedRun,
  values: readonly TellableValue[],
): TellableValue | undefined {
  const ordered = sortByImportance(values)
  const first = ordered.find(({ isBad }) => isBad)
  if (first === undefined || !isChanged(run)) return first
  const original =
    run.changes.length <= 1 && run.recording.length <= MAX_STEPS_FOR_COMPARISON ? run.original : undefined
  if (original === undefined) return undefined
  const before = measureOutcome(protocol, original)
  const isAhead = (value: TellableValue) =>
    rankOfValue(value) < rankOfValue(first) && !areSameValue(value, findById(before, value.id))
  return findById(before, first.id)?.isBad === false && !ordered.some(isAhead) ? first : undefined
}
