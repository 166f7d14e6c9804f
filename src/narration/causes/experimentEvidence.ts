// Finds the mechanism of a cause: the events of a run that do not happen in the same way without the change.

import { min } from 'd3-array'
import type { Fact } from '../../engine/kernel/fact.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type Step } from '../../engine/record/step.ts'
import { kindOfHandlerInput } from '../../engine/run/stableNamesOfSteps.ts'
import { addToCount } from '../../engine/text/collections.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { narrateStepAsText } from '../stepSentence.ts'
import type { AnyProtocol, Cause, FinishedRun, ReportedFact, RunEvent } from '../story/labStory.ts'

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

/** Any change shifts the times a little, so only a larger share of the elapsed time makes an event earlier or later. */
const MIN_RELATIVE_SHIFT = 0.05

/**
 * Whether a repetition lacks an event of the run, or has it at a very different time if the event is about its time. Two
 * steps are the same event if the page describes them in the same words, and if they lose the same messages.
 */
export function isEventMissing(protocol: AnyProtocol, run: FinishedRun, event: RunEvent, other: FinishedRun): boolean {
  const step = run.recording.step(event.step)
  if (step === undefined) return false
  const describe = (recording: Recording, one: Step) =>
    narrateStepAsText(one, protocol) + one.sent.filter((id) => recording.message(id)?.endStep === one.index).length
  // Describing a step runs its handler again, so the cheap fields are compared first.
  const isSimilar = (one: Step) =>
    one.kind === step.kind &&
    one.node === step.node &&
    one.from === step.from &&
    one.milestone?.kind === step.milestone?.kind &&
    isRoutineStep(one) === isRoutineStep(step) &&
    kindOfHandlerInput(one.input) === kindOfHandlerInput(step.input)
  const description = describe(run.recording, step)
  const [own = [], counterparts = []] = [run, other].map(({ recording }) =>
    recording.steps.filter((one) => isSimilar(one) && describe(recording, one) === description),
  )
  const shift_us = min(counterparts, ({ time_us }) => Math.abs(time_us - step.time_us)) ?? Infinity
  return counterparts.length < own.length
    ? shift_us > 0
    : event.isAboutTime === true && shift_us > MIN_RELATIVE_SHIFT * step.time_us
}
