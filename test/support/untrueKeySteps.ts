import { findStepNumbersOfKeySteps } from '../../src/engine/record/keySteps.ts'
import { doAllResultChecksPass, resultSnapshotOfFrame } from '../../src/engine/run/resultSnapshot.ts'
import { recorded } from './scenarios.ts'

/** Returns the key steps that the run does not reach, or whose checks fail. */
export function untrueKeySteps(protocol, scenario) {
  const recording = recorded(protocol, scenario)
  const steps = findStepNumbersOfKeySteps(recording, scenario.beats, true)
  return scenario.beats.filter(
    (keyStep, i) =>
      steps[i] === undefined ||
      !doAllResultChecksPass(keyStep, resultSnapshotOfFrame(protocol, recording.frame(steps[i]))),
  )
}
