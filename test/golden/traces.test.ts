import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { isRoutineStep, lastPseudocodeLineId } from '../../src/engine/record/step.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { stableNamesOfSteps } from '../../src/engine/run/stableNamesOfSteps.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { narrateStepAsText } from '../../src/narration/stepSentence.ts'
import { finishedRecorder, publicScenario, shortScenarioNames } from '../support/scenarios.ts'

// Each built-in scenario has two golden files, and each has its own update command, so that a rewording cannot hide
// a change of behavior:
//   NAME.txt          behavior, without any prose   UPDATE_GOLDEN=1 npx vitest run test/golden
//   wording/NAME.txt  labels and narration          npx vitest run test/golden -u
const isUpdating = process.env.UPDATE_GOLDEN === '1'

function record(name: string) {
  const scenario = publicScenario(name)
  const protocol = getLoadedProtocol(scenario.lab)
  const recorder = finishedRecorder(protocol, scenario)
  const { recording } = recorder
  // When many nodes crash at once, only the last crash is listed.
  const steps = recording.steps.filter((step) => step.kind !== 'crash' || !isRoutineStep(step))
  return { scenario, protocol, recording, steps, result: resultOfRecorder(recorder) }
}

function formatBehavior({ scenario, recording, steps, result }) {
  const names = stableNamesOfSteps(recording)
  const lines = steps.map((step) =>
    [
      step.index,
      names[step.index - 1],
      lastPseudocodeLineId(step) && `| ${lastPseudocodeLineId(step)}`,
      step.milestone && `[${step.milestone.id}]`,
    ]
      .filter(Boolean)
      .join(' '),
  )
  return [
    `${scenario.lab}, seed ${scenario.seed}`,
    `hash ${result.hash}`,
    `${result.steps} steps, ${result.time_us / 1000} ms`,
    ...Object.entries(result.properties).map(([property, outcome]) => `${property}: ${String(outcome)}`),
    '',
    ...lines,
    '',
  ].join('\n')
}

function formatWording({ scenario, protocol, steps }) {
  const lines = steps.map((step) => {
    const message = step.messageId === null ? '' : `${protocol.label(step.input)} | `
    const milestone = step.milestone === undefined ? '' : `  [${step.milestone.label}]`
    return `${step.index} ${message}${narrateStepAsText(step, protocol)}${milestone}`
  })
  return [scenario.title, '', ...lines, ''].join('\n')
}

async function expectGoldenFiles(name: string) {
  const run = record(name)
  expect(simulate(run.protocol, run.scenario).hash).toBe(run.result.hash)
  const file = new URL(`./${name}.txt`, import.meta.url)
  if (isUpdating) writeFileSync(file, formatBehavior(run))
  expect(formatBehavior(run)).toBe(readFileSync(file, 'utf8'))
  await expect(formatWording(run)).toMatchFileSnapshot(`./wording/${name}.txt`)
}

describe('golden traces of the built-in scenarios', () => {
  test.each(shortScenarioNames)('%s', expectGoldenFiles)

  test.each(['.', './wording'])('every file in %s belongs to a scenario', (folder) => {
    const files = readdirSync(new URL(folder, import.meta.url)).filter((file) => file.endsWith('.txt'))
    expect(files.map((file) => file.replace(/\.txt$/, '')).sort()).toEqual(shortScenarioNames)
  })
})
