import type { Recording } from '../../engine/record/recording.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { narrateStep } from '../stepSentence.ts'
import { findFirstOutdatedStep } from './editDescription.ts'
import { createFinishedRun } from './finishedRun.ts'
import { locateKeySteps, shortenKeyStepHeadline } from './keyStepClaims.ts'
import type { AnyProtocol } from './labStory.ts'
import { concludeRun, findWrittenHeadline, tellStoryOfRun } from './tellStory.ts'

/** The key steps and the conclusion of a run, as the page shows them. */
export interface ExplanationOfRun {
  readonly keySteps: readonly { readonly step: number; readonly label: string; readonly headline: string }[]
  readonly conclusion: string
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
  const run = createFinishedRun(protocol, scenario, recording, builtIn)
  const written = locateKeySteps(recording, scenario.beats ?? [], true)
  const changedAtStep = scenario.beats?.length ? findFirstOutdatedStep(scenario, builtIn) : 0
  const keySteps = tellStoryOfRun(protocol, run, written, changedAtStep).map((keyStep) => {
    const { step, definition } = keyStep
    const event = recording.step(step)
    const headline =
      keyStep.headline ??
      findWrittenHeadline(protocol, recording, keyStep) ??
      (event ? narrateStep(event, protocol) : [scenario.title])
    const label = definition.label ?? shortenKeyStepHeadline(definition.claim)
    return { step, label, headline: sentenceToText(headline) }
  })
  return { keySteps, conclusion: sentenceToText(concludeRun(protocol, run)?.says ?? []) }
}
