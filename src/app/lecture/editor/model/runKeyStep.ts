import { findStepNumbersOfKeySteps } from '../../../../engine/record/keySteps.ts'
import { addNumbersToRepeatedMilestones } from '../../../../engine/record/milestoneNames.ts'
import type { Recording } from '../../../../engine/record/recording.ts'
import { type RunResultSnapshot, resultSnapshotOfFrame } from '../../../../engine/run/resultSnapshot.ts'
import { stableNameOfStep } from '../../../../engine/run/stableNamesOfSteps.ts'
import type { RunResultCheck, Scenario, ScenarioKeyStep } from '../../../../engine/scenario/scenario.ts'
import { isNotUndefined } from '../../../../engine/text/collections.ts'
import type { AnyProtocol } from '../../../../narration/registry.ts'
import { findSubjectsOfHeadline } from '../../../../narration/story/subjectsOfHeadline.ts'
import { narrationBeforeFirstStep, narrationForFrame } from '../../../../scene/caption.ts'
import { narrationToHeadline } from './headlineMarkup.ts'
import { proposeKeyStepChecks } from './proposeKeyStepChecks.ts'

interface RecordedScenarioRun {
  readonly scenario: Scenario
  readonly protocol: AnyProtocol
  readonly recording: Recording
}

export const computeRunResultAtStep = ({ protocol, recording }: RecordedScenarioRun, step: number): RunResultSnapshot =>
  resultSnapshotOfFrame(protocol, recording.frame(step))

export const proposeChecksAtStep = (run: RecordedScenarioRun, step: number): RunResultCheck[] =>
  proposeKeyStepChecks(
    computeRunResultAtStep(run, step),
    step === 0 ? undefined : computeRunResultAtStep(run, step - 1),
  )

/**
 * Creates a key step whose headline is the step's narration. Returns undefined if the step has no name that the key
 * step's `at` field could refer to.
 */
export function createKeyStepOfRun(run: RecordedScenarioRun, step: number): ScenarioKeyStep | undefined {
  const { scenario, protocol, recording } = run
  const claim = narrationToHeadline(
    narrationForFrame(recording.frame(step), protocol, narrationBeforeFirstStep(scenario)),
  )
  const milestone = addNumbersToRepeatedMilestones(recording.milestones).find((found) => found.step === step)
  const names = ['start', milestone?.id, stableNameOfStep(recording, step), 'end'].filter(isNotUndefined)
  const check = proposeChecksAtStep(run, step)
  const subjects = findSubjectsOfHeadline(scenario.lab, claim)
  const candidates = names.map((at) => ({ at, claim, check, ...(subjects && { subjects }) }))
  return candidates[findStepNumbersOfKeySteps(recording, candidates, true).indexOf(step)]
}
