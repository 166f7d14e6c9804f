import { expect } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../src/engine/record/keySteps.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { findFailedResultChecks, resultSnapshotOfFrame } from '../../../src/engine/run/resultSnapshot.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import type { PracticeProblem } from '../../../src/problems/problem.ts'
import { read } from '../../support/scenarios.ts'

/** The page hides the headline of a key step whose checks fail, or that shares its step with another key step. */
export function expectHeadlinesShown(problem: PracticeProblem): void {
  const scenario = read(problem.scenario)
  const protocol = getLoadedProtocol(scenario.lab)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const keySteps = scenario.beats ?? []
  const steps = findStepNumbersOfKeySteps(recorder.recording, keySteps, true)
  const failed = keySteps.flatMap(({ check }, i) =>
    findFailedResultChecks(check, resultSnapshotOfFrame(protocol, recorder.recording.frame(steps[i] as number))),
  )
  expect(failed, `seed ${problem.seed}`).toEqual([])
  expect(steps, `seed ${problem.seed}`).toEqual([...new Set(steps)])
}
