import { expect, test } from 'vitest'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS } from '../../../src/store/player/keySteps.ts'
import { publicScenario } from '../../support/scenarios.ts'

function isLong(name: string): boolean {
  const scenario = publicScenario(name)
  const run = new ScenarioRun(getLoadedProtocol(scenario.lab), scenario)
  run.toEnd(KEY_STEPS_MODE_THRESHOLD_STEPS + 1)
  return run.kernel.steps > KEY_STEPS_MODE_THRESHOLD_STEPS
}

const contents = await Promise.all(LABS.map((lab) => lab.loadContents()))
const longRuns = contents
  .flatMap(({ scenarios, blankScenario }) => scenarios.map(({ name }) => name).filter((name) => name !== blankScenario))
  .filter((name) => publicScenario(name).goal === undefined && isLong(name))

test.each(longRuns)('the long run %s has 6 to 10 key steps, each with a short label', (name) => {
  const { beats = [] } = publicScenario(name)
  expect(beats.length).toBeGreaterThanOrEqual(6)
  expect(beats.length).toBeLessThanOrEqual(10)
  expect(beats.filter(({ label }) => !label || label.length > 18).map(({ at }) => at)).toEqual([])
})
