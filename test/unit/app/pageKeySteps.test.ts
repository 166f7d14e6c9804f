import { expect, test } from 'vitest'
import { lectures } from '../../../src/app/lecture/lectures.ts'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { doAllResultChecksPass } from '../../../src/engine/run/runFacts.ts'
import { LABS } from '../../../src/labs/registry.ts'

const listed = await loadLabsWithContents(LABS)
const pages = listed.flatMap((lab) => lab.pages.map((page) => ({ lab: lab.id, ...page })))
const pagesWithKeySteps = pages.filter(({ loadKeySteps }) => loadKeySteps !== undefined)

async function checkClaims({ loadKeySteps: loadBeats }) {
  const { beats, facts } = await loadBeats()
  const results = await Promise.all(
    beats.map(async (keyStep) => doAllResultChecksPass(keyStep, await facts(keyStep.rest))),
  )
  expect(beats.filter((_, i) => !results[i])).toEqual([])
  expect(new Set(beats.map(({ rest }) => rest)).size).toBe(beats.length)
}

// Some pages simulate thousands of requests to check their claims, so the quick tier checks only one page.
const isQuick = ({ id }) => id === 'directory'
const TITLE = 'every claim of $id is true, and each key step has its own URL'
test.each(pagesWithKeySteps.filter(isQuick))(TITLE, checkClaims)
test.each(pagesWithKeySteps.filter((page) => !isQuick(page)))(TITLE, { tags: ['slow'] }, checkClaims)

test('a lecture stop on a lab page has 3 to 7 key steps', async () => {
  const loaded = await Promise.all(
    pagesWithKeySteps.map(async ({ id, loadKeySteps }) => ({ id, ...(await loadKeySteps()) })),
  )
  const counts = lectures
    .flatMap(({ stops }) => stops.flatMap(({ place }) => place ?? []))
    .filter(({ lab, name }) => pages.some((page) => page.lab === lab && page.id === name && !page.runs))
    .map(({ name, rest = '' }) => {
      const beats = loaded.find(({ id }) => id === name)?.beats ?? []
      return [name, beats.filter((keyStep) => keyStep.rest.startsWith(rest)).length] as const
    })
  expect(counts.length).toBeGreaterThan(0)
  expect(counts.filter(([, count]) => count < 3 || count > 7)).toEqual([])
})
