import { expect } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../src/engine/record/keySteps.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { findFailedResultChecks, resultSnapshotOfFrame } from '../../../src/engine/run/resultSnapshot.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import type { PracticeProblem } from '../../../src/problems/problem.ts'
import { read } from '../../support/scenarios.ts'

function record(problem: PracticeProblem) {
  const scenario = read(problem.scenario)
  const protocol = getLoadedProtocol(scenario.lab)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const keySteps = scenario.beats ?? []
  return { problem, protocol, recording, keySteps, steps: findStepNumbersOfKeySteps(recording, keySteps, true) }
}

let latest: ReturnType<typeof record> | undefined

/** Records a problem's run once for all the checks of that problem. */
export function recordProblem(problem: PracticeProblem) {
  if (latest?.problem !== problem) latest = record(problem)
  return latest
}

/** Returns the problem, or one problem for each part if the parts refer to different runs. */
export const splitProblemByRun = (problem: PracticeProblem): PracticeProblem[] =>
  problem.parts.some(({ scenario }) => scenario)
    ? problem.parts.map((part) => ({ ...problem, scenario: part.scenario ?? problem.scenario, parts: [part] }))
    : [problem]

/** The page hides the headline of a key step whose checks fail, or that shares its step with another key step. */
export function expectHeadlinesShown(problem: PracticeProblem): void {
  const { protocol, recording, keySteps, steps } = recordProblem(problem)
  const failed = keySteps.flatMap(({ check }, i) =>
    findFailedResultChecks(check, resultSnapshotOfFrame(protocol, recording.frame(steps[i] as number))),
  )
  expect(failed, `seed ${problem.seed}`).toEqual([])
  expect(steps, `seed ${problem.seed}`).toEqual([...new Set(steps)])
}
