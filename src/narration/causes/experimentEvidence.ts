// Finds the mechanism of a cause: the events of a run that do not happen in the same way without the change.
import type { Fact } from '../../engine/kernel/fact.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type MessageRecord, type Step } from '../../engine/record/step.ts'
import { kindOfHandlerInput } from '../../engine/run/stableNamesOfSteps.ts'
import { addToCount } from '../../engine/text/collections.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { Cause, FinishedRun, ReportedFact } from '../story/labStory.ts'

/** Describes what happens in a step, without the times and message numbers that any change shifts. */
function summarizeStep(step: Step): string {
  const facts = isRoutineStep(step) ? [] : step.facts.map(({ kind }) => kind)
  return JSON.stringify([
    step.kind,
    step.node,
    step.from,
    kindOfHandlerInput(step.input),
    step.lost,
    step.milestone?.id,
    facts,
  ])
}

function listSurplusSteps(recording: Recording, other: Recording): Step[] {
  const isCompared = (step: Step) => step.lost !== undefined || !isRoutineStep(step)
  const unmatched = new Map<string, number>()
  for (const step of other.steps.filter(isCompared)) addToCount(unmatched, summarizeStep(step))
  return recording.steps.filter((step) => {
    if (!isCompared(step)) return false
    const summary = summarizeStep(step)
    const count = unmatched.get(summary) ?? 0
    unmatched.set(summary, count - 1)
    return count <= 0
  })
}

const affectedSteps = new WeakMap<Recording, readonly Step[]>()

/**
 * Returns the steps of a run that have no counterpart in the repeated run, in order: the change itself, the messages
 * that it makes a node lose, and the timeouts, retries and repairs that follow. A step that is only later is not listed.
 */
export function listAffectedSteps<State>(
  { recording }: Pick<FinishedRun<State>, 'recording'>,
  { repeated }: Pick<Cause<Pick<FinishedRun<State>, 'recording'>>, 'repeated'>,
): readonly Step<State>[] {
  const compute = () => listSurplusSteps(recording, repeated.recording)
  return getOrCompute(affectedSteps, repeated.recording, compute) as readonly Step<State>[]
}

/** Returns the facts of one kind that the affected steps report, such as a timeout that needs the change. */
export function listAffectedFacts<State, Config, F extends Fact, Kind extends F['kind']>(
  run: FinishedRun<State, Config, F>,
  cause: Parameters<typeof listAffectedSteps<State>>[1],
  kind: Kind,
): readonly ReportedFact<Extract<F, { kind: Kind }>, State>[] {
  const affected = new Set(listAffectedSteps(run, cause))
  return run.facts(kind)?.filter(({ step }) => affected.has(step)) ?? []
}

/** Returns the messages that are lost only with the change, each with the step that loses it. */
export function listMessagesLostByChange<State>(
  run: Pick<FinishedRun<State>, 'recording'>,
  cause: Parameters<typeof listAffectedSteps<State>>[1],
): { readonly message: MessageRecord; readonly step: Step<State> }[] {
  return listAffectedSteps(run, cause).flatMap((step) => {
    const message = step.lost === undefined ? undefined : run.recording.message(step.messageId ?? -1)
    return message ? [{ message, step }] : []
  })
}
