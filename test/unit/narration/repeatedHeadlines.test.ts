import { expect, test } from 'vitest'
import { keyStepsOfRun } from '../../../src/store/player/keySteps.ts'
import { publicScenario, shortScenarioNames } from '../../support/scenarios.ts'
import { loadRunOf } from '../../support/scenes.ts'

const listHeadlines = (name: string): string[] =>
  keyStepsOfRun(loadRunOf(publicScenario(name))).map(({ definition }) => definition.claim)

test.each(shortScenarioNames)('%s: no key step repeats the sentence before it', { tags: ['slow'] }, (name) => {
  const words = listHeadlines(name).map((headline) => headline.replace(/[*[\]]/g, ''))
  expect(words.filter((headline, i) => headline === words[i - 1])).toEqual([])
})

test.each(['mapreduce-worker-crash', 'mapreduce-worker-fails'])(
  '%s: one key step detects the crash, and the next one names the new worker',
  (name) => {
    const headlines = listHeadlines(name)
    const [detection, retry] = headlines.slice(headlines.findIndex((headline) => headline.includes('marks it dead')))
    expect(detection).not.toContain('w4')
    expect(retry).toContain('w4')
  },
)
