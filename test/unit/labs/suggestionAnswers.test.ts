import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { concludeRun } from '../../../src/narration/story/tellStory.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { finishedRunOf } from '../../../src/store/session/finishedRunOf.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { factsAfterSuggestion } from '../../support/lessons.ts'

const labLessons = await Promise.all(LABS.map(async (lab) => (await lab.load()).lessons))
const withoutAnswer = labLessons.flatMap((lessons) =>
  Object.entries(lessons.byScenario)
    .filter(([, { suggestion }]) => !suggestion.answer)
    .map(([name, { suggestion }]) => ({ name, lessons, opensPath: 'path' in suggestion })),
)

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
})
afterAll(() => vi.unstubAllGlobals())

test('every suggestion that opens another scenario or page has a written answer', () => {
  expect(withoutAnswer.filter(({ opensPath }) => opensPath).map(({ name }) => name)).toEqual([])
})

test.each(withoutAnswer.filter(({ opensPath }) => !opensPath))(
  'the suggestion of $name has no written answer, so it leads to a new conclusion',
  { tags: ['slow'] },
  async ({ name, lessons }) => {
    await loadBuiltInScenario(name)
    await factsAfterSuggestion(lessons, name)
    const { opened } = mainSession.getState()
    const run = finishedRunOf(opened)
    const [before, after] = [run.original, run].map((each) => sentenceToText(concludeRun(opened.protocol, each).says))
    expect(after).not.toBe(before)
  },
)
