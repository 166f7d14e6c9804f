/** @module-tag slow */
import { expect, test } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../src/engine/record/keySteps.ts'
import { stableNameOfStep } from '../../src/engine/run/stableNamesOfSteps.ts'
import { upgradeKeySteps } from '../../src/upgrade/upgradeFile.ts'
import { recorded } from '../support/scenarios.ts'
import released from './key-steps.json'
import { openStored } from './support.ts'

// Files stored with release c050a76 name milestones by their labels of that time. Each entry is [at, step, event].
async function expectReleasedKeySteps(file: string) {
  const { protocol, scenario } = openStored(file)
  const recording = recorded(protocol, scenario)
  const steps = findStepNumbersOfKeySteps(recording, (await upgradeKeySteps(scenario)).beats, true)
  const resolved = scenario.beats.map(({ at }, i) => [
    at,
    steps[i] ?? null,
    stableNameOfStep(recording, steps[i]) ?? null,
  ])
  expect(resolved).toEqual(released[file])
}

const files = Object.keys(released)
const isLong = (file: string) => /stack-|200-agents/.test(file)

test.each(files.filter((file) => !isLong(file)))('the key steps of %s resolve as released', expectReleasedKeySteps)

test.each(files.filter(isLong))('the key steps of %s resolve as released', { tags: ['slow'] }, expectReleasedKeySteps)
