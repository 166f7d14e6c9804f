import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { discardSettingChanges, openPresenterSettings } from '../../../src/app/presenter/settingChanges.ts'
import { addNumbersToRepeatedMilestones } from '../../../src/engine/record/milestoneNames.ts'
import { stableNameOfStep, stableNamesOfSteps } from '../../../src/engine/run/stableNamesOfSteps.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { useNotices } from '../../../src/store/notices.ts'
import { currentKeyStepHeadline } from '../../../src/store/player/keySteps.ts'
import { jumpToStep, switchSteppingMode } from '../../../src/store/player/player.ts'
import { editScenarioConfig } from '../../../src/store/session/editConfig.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView, setPresenterMode } from '../../../src/store/view.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
})
afterEach(() => {
  setPresenterMode(false)
  useNotices.getState().clearPageNotices()
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const recorded = () => vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 20_000, interval: 5 })
const listMilestones = () => addNumbersToRepeatedMilestones(opened().recording.milestones)
const currentMilestone = () => listMilestones().find(({ step }) => step === opened().cursor)?.id
const currentEvent = () => stableNameOfStep(opened().recording, opened().cursor)
const listNotices = () => useNotices.getState().notices.map(({ title }) => title)

async function open(name: string) {
  await mainSession.getState().open((await loadBuiltInScenario(name)).scenario, { builtIn: name })
  await recorded()
}

/** Presents a lesson at a milestone, an event or its end, and opens the settings. */
async function presentAt(name: string, at: string) {
  await open(name)
  setPresenterMode(true)
  switchSteppingMode('keySteps')
  const milestone = listMilestones().find(({ id }) => id === at)
  jumpToStep(
    at === 'end' ? opened().length : (milestone?.step ?? stableNamesOfSteps(opened().recording).indexOf(at) + 1),
  )
  expect(opened().cursor).toBeGreaterThan(0)
  openPresenterSettings()
}

async function change(values: object) {
  editScenarioConfig('a setting', values)
  await recorded()
}

test('the run stays at a milestone whose arguments change, without the lesson’s headline', async () => {
  await presentAt('quorum-overlap', 'putOk(V1, 2)')
  expect(currentKeyStepHeadline(opened())).toBeDefined()
  await change({ w: 1 })
  expect(currentMilestone()).toBe('putOk(V1, 1)')
  expect(currentKeyStepHeadline(opened())).toBeUndefined()
  expect(listNotices()).toEqual([])
})

test('the run stays at an event whose step number changes', async () => {
  await presentAt('mapreduce-word-count', 'assignReduce master>w2')
  const { cursor } = opened()
  await change({ replication: 1 })
  expect(currentEvent()).toBe('assignReduce master>w2')
  expect(opened().cursor).not.toBe(cursor)
})

test('the end of the run stays the end, even if the run gets longer', async () => {
  await presentAt('chord-lookup-37', 'end')
  const { length } = opened()
  await change({ mode: 'iterative' })
  expect(opened().length).toBeGreaterThan(length)
  expect(opened().cursor).toBe(opened().length)
})

test('a moment that no longer occurs gets a notice, and returns with the original value', async () => {
  await presentAt('chord-lookup-37', 'query 8>15')
  await change({ routing: 'finger' })
  expect(listNotices()).toEqual([expect.stringContaining('no longer occurs')])
  expect(opened().cursor).toBeLessThan(opened().length)
  await change({ routing: 'successor' })
  expect(currentEvent()).toBe('query 8>15')
})

test('after the lecturer steps on, the next change keeps the new moment', async () => {
  await presentAt('quorum-overlap', 'putOk(V1, 2)')
  await change({ w: 1 })
  jumpToStep(listMilestones().find(({ kind }) => kind === 'getOk').step)
  await change({ w: 2 })
  expect(currentMilestone()).toBe('getOk(V1)')
})

test('closing the settings restores the run and the step from before the first change', async () => {
  await presentAt('quorum-overlap', 'putOk(V1, 2)')
  const { scenario, source, cursor } = opened()
  await change({ w: 1 })
  jumpToStep(opened().length)
  await change({ r: 1 })
  expect(discardSettingChanges()).toBe(true)
  await recorded()
  expect(opened()).toMatchObject({ scenario, source, cursor })
})

test('an invalid value is explained and changes nothing', async () => {
  await presentAt('quorum-overlap', 'putOk(V1, 2)')
  await change({ w: 4 })
  expect(listNotices()).toEqual([expect.stringContaining('not valid')])
  expect(currentMilestone()).toBe('putOk(V1, 2)')
  expect(discardSettingChanges()).toBe(false)
})

test.each([
  ['another run opens', () => open('chord-lookup-37')],
  ['presenter mode ends', async () => setPresenterMode(false)],
])('the settings close and forget their screen when %s', async (_, leave) => {
  await presentAt('quorum-overlap', 'putOk(V1, 2)')
  await change({ w: 1 })
  await leave()
  expect(mainView.getState().isChangingSettings).toBe(false)
  expect(discardSettingChanges()).toBe(false)
})
