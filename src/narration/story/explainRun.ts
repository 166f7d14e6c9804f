import { Recorder } from '../../engine/record/recorder.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { catchUserCodeError, UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { type DescribedCause, describeCauses } from '../causes/describeCauses.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { withExperiments } from '../causes/runExperiments.ts'
import { notationOf } from '../notationOf.ts'
import { narrateStep } from '../stepSentence.ts'
import { concludeRun } from './concludeRun.ts'
import { findFirstOutdatedStep } from './editDescription.ts'
import { createFinishedRun } from './finishedRun.ts'
import { locateKeySteps, shortenKeyStepHeadline } from './keyStepClaims.ts'
import type { AnyProtocol } from './labStory.ts'
import { findWrittenHeadline, tellStoryOfRun, withEssentialKeySteps } from './tellStory.ts'

/** The key steps and the conclusion of a run, as the page shows them. */
export interface ExplanationOfRun {
  readonly keySteps: readonly { readonly step: number; readonly label: string; readonly headline: string }[]
  readonly conclusion: string
  readonly causes: readonly DescribedCause[]
}

/** Events without a delay can trigger each other forever after a violation. */
const MAX_STEPS_OF_COUNTEREXAMPLE = 2_000

/** Says what goes wrong in a counterexample. Returns undefined if its run does not end, or ends with an error. */
export function concludeCounterexample(protocol: AnyProtocol, replay: Scenario, property = ''): Sentence | undefined {
  const scenario: Scenario = { ...replay, expect: [{ property, outcome: 'violated' }] }
  const recorder = new Recorder(protocol, scenario)
  if (catchUserCodeError(() => recorder.advance(MAX_STEPS_OF_COUNTEREXAMPLE)) instanceof UserCodeError) return undefined
  const run = createFinishedRun(protocol, scenario, recorder.recording, scenario)
  return concludeRun(protocol, withExperiments(protocol, run))?.says
}

/**
 * Explains a complete recording in plain text.
 *
 * @param builtIn the built-in scenario that the run is based on, if any.
 */
export function explainRecordedRun(
  protocol: AnyProtocol,
  scenario: Scenario,
  recording: Recording,
  builtIn?: Scenario,
): ExplanationOfRun {
  return explainFinishedRun(
    protocol,
    withExperiments(protocol, createFinishedRun(protocol, scenario, recording, builtIn)),
  )
}

export function explainFinishedRun(protocol: AnyProtocol, tested: TestedRun): ExplanationOfRun {
  const { run } = tested
  const { scenario, recording, builtIn } = run
  const conclusion = concludeRun(protocol, tested)
  const { write, writeWithNames, writeSentence } = notationOf(protocol, scenario)
  const written = withEssentialKeySteps(protocol, recording, locateKeySteps(recording, scenario.beats ?? [], true))
  const changedAtStep = scenario.beats?.length ? findFirstOutdatedStep(scenario, builtIn) : 0
  const keySteps = tellStoryOfRun(protocol, run, written, changedAtStep, conclusion).map((keyStep) => {
    const { step, definition } = keyStep
    const event = recording.step(step)
    const headline = sentenceToText(
      keyStep.headline ??
        findWrittenHeadline(protocol, recording, keyStep) ??
        (event ? narrateStep(event, protocol) : [scenario.title]),
    )
    // A claim whose checks fail is not shown, so it must not become the label either.
    return {
      step,
      label: write(definition.label ?? shortenKeyStepHeadline(headline)),
      headline: writeWithNames(headline),
    }
  })
  return {
    keySteps,
    conclusion: sentenceToText(writeSentence(conclusion?.says ?? [])),
    causes: describeCauses(tested, write),
  }
}
