/** @module-tag slow */
import '../support/loadApp.ts'
import { readdirSync, readFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { useLecture } from '../../src/app/lecture/lectureStore.ts'
import { loadLectureByName } from '../../src/app/lecture/routing/loadLectureByName.ts'
import { loadLinkTarget } from '../../src/app/routing/linkTarget.ts'
import { openFirstFile } from '../../src/app/routing/scenarioFiles.ts'
import { LABS } from '../../src/labs/registry.ts'
import { loadLectureFromText } from '../../src/library/loadLecture.ts'
import { loadScenarioFromText } from '../../src/library/loadScenario.ts'
import { mainSession } from '../../src/store/session/session.ts'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'

const read = (path: string) => readFileSync(`test/released/${path}`, 'utf8')
const listFiles = (folder: string) =>
  readdirSync(`test/released/${folder}`).filter((name) => !name.endsWith('.expected.json'))

// Neither the figures nor the recording affect the loaded value, and both take time.
vi.mock('../../src/app/shell/labLoaders.ts', async (original) => ({ ...(await original()), loadLabViews: vi.fn() }))
const openRun = vi.fn()

beforeEach(() => {
  vi.stubGlobal('fetch', async (url: URL) => new Response(readFileSync(`public${url.pathname}`, 'utf8')))
  vi.spyOn(console, 'error').mockImplementation(() => {})
  openRun.mockClear()
  mainSession.setState({ open: openRun })
  useLecture.setState({ lecture: undefined })
})

// The library reports moved actions on standard error.
afterEach(() => vi.mocked(console.error).mockClear())

async function expectSameScenario(text: string) {
  const document = JSON.parse(text)
  const fromLibrary = await loadScenarioFromText(text)
  await openFirstFile([new File([text], 'scenario.json')])
  expect(openRun.mock.lastCall?.[0], 'as a file').toEqual(fromLibrary)
  const path = `/${document.lab}/~${compressForUrl({ v: 2, scenario: document })}/0`
  const { scenario: fromLink } = await loadLinkTarget(path, LABS)
  expect(fromLink, 'as a link').toEqual(fromLibrary)
  return fromLibrary
}

test.each(listFiles('scenarios'))('the scenario %s is the same in a file, a link and the library', async (name) => {
  await expectSameScenario(read(`scenarios/${name}`))
})

test('a file of the first release gets the same moved action in a file, a link and the library', async () => {
  const document = JSON.parse(read('scenarios/mapreduce-word-count.json'))
  const actions = [...document.actions, { do: 'drop', message: 157, at_step: 115 }]
  const scenario = await expectSameScenario(JSON.stringify({ ...document, actions }))
  expect(scenario.actions.at(-1).message_name).toMatch(/^mapDone w1>/)
})

test('a saved action moves to its event in a file, a link and the library, or is reported', async () => {
  const document = JSON.parse(read('scenarios/chord-join-50.json'))
  const withCrashAfter = (at_event: string) => ({
    ...document,
    actions: [...document.actions, { do: 'crash', node: 4, at_step: 5, at_event }],
  })
  const moved = await expectSameScenario(JSON.stringify(withCrashAfter('join @50')))
  expect(moved.actions.at(-1)).toMatchObject({ do: 'crash', at_step: 1, at_event: 'join @50' })
  const path = `/chord/~${compressForUrl({ v: 2, scenario: withCrashAfter('notify 9>9') })}/0`
  expect((await loadLinkTarget(path, LABS)).strays).toMatchObject([{ do: 'crash', at_step: 5 }])
})

test('a released example protocol gets today’s code in a file, a link and the library', async () => {
  const config = { source: JSON.parse(read('exampleProtocols.json'))['gossip.js'] }
  const scenario = await expectSameScenario(
    JSON.stringify({ schema: 'clusterscope/1', lab: 'custom', title: 'Old', config, actions: [] }),
  )
  expect(scenario.config.source).toBe(readFileSync('public/protocols/gossip.js', 'utf8'))
})

test.each(listFiles('lectures'))('the lecture %s is the same in a file, a link and the library', async (name) => {
  const text = read(`lectures/${name}`)
  const { lecture: fromLibrary } = await loadLectureFromText(text)
  await openFirstFile([new File([text], name)])
  expect(useLecture.getState().lecture, 'as a file').toEqual(fromLibrary)
  expect(await loadLectureByName(`lecture/~${compressForUrl(JSON.parse(text))}`), 'as a link').toEqual(fromLibrary)
})
