import { expect, test } from 'vitest'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { isBuildScenarioName } from '../../../src/narration/story/finishedRun.ts'
import { findWrittenHeadline } from '../../../src/narration/story/tellStory.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS } from '../../../src/store/player/keySteps.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

function isLong(name: string): boolean {
  const scenario = publicScenario(name)
  const run = new ScenarioRun(getLoadedProtocol(scenario.lab), scenario)
  run.toEnd(KEY_STEPS_MODE_THRESHOLD_STEPS + 1)
  return run.kernel.steps > KEY_STEPS_MODE_THRESHOLD_STEPS
}

const contents = await Promise.all(LABS.map((lab) => lab.loadContents()))
const longRuns = contents
  .flatMap(({ scenarios, blankScenario }) => scenarios.map(({ name }) => name).filter((name) => name !== blankScenario))
  .filter((name) => !isBuildScenarioName(name) && publicScenario(name).goal === undefined && isLong(name))

test.each(longRuns)('the long run %s has 6 to 10 key steps, each with a short label', (name) => {
  const { beats = [] } = publicScenario(name)
  expect(beats.length).toBeGreaterThanOrEqual(6)
  expect(beats.length).toBeLessThanOrEqual(10)
  expect(beats.filter(({ label }) => !label || label.length > 18).map(({ at }) => at)).toEqual([])
})

const endingEarly = longRuns.filter((name) => publicScenario(name).beats.at(-1).at !== 'end')

// Otherwise the lesson would close with the narration of its last event, such as an acknowledgment.
test.each(endingEarly)('the last headline of %s is still true at the end of the run', { tags: ['slow'] }, (name) => {
  const scenario = publicScenario(name)
  const protocol = getLoadedProtocol(scenario.lab)
  const recording = recorded(protocol, scenario)
  const last = { step: recording.length, definition: scenario.beats.at(-1) }
  expect(findWrittenHeadline(protocol, recording, last)).toBeDefined()
})
