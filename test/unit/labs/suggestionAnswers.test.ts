import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { trySuggestion } from '../../../src/app/outcome/askedQuestion.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { findOutcomeValue } from '../../../src/narration/story/outcome.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { outcomeReportOf, untestedRunOf } from '../../../src/store/session/conclusionOf.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { factsAfterSuggestion } from '../../support/lessons.ts'

const labLessons = await Promise.all(LABS.map(async (lab) => (await lab.load()).lessons))
const suggestions = labLessons.flatMap((lessons) =>
  Object.entries(lessons.byScenario).map(([name, { suggestion }]) => ({ name, lessons, ...suggestion })),
)

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
})
afterAll(() => vi.unstubAllGlobals())

test('every suggestion names the value that answers it, or has a written answer', () => {
  expect(suggestions.filter(({ measure, answer }) => !measure && !answer).map(({ name }) => name)).toEqual([])
})

test.each(suggestions.filter(({ measure }) => measure))(
  'the conclusion after the suggestion of $name starts with $measure',
  { tags: ['slow'] },
  async ({ name, lessons, measure }) => {
    await loadBuiltInScenario(name)
    await factsAfterSuggestion(lessons, name, trySuggestion)
    const { opened } = mainSession.getState()
    const answer = findOutcomeValue(untestedRunOf(opened).outcome, measure)
    expect(answer).toBeDefined()
    expect(outcomeReportOf(opened).valuesInConclusion[0].id).toBe(answer.id)
  },
)
