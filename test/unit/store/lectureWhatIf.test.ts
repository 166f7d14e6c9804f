import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { describeChangesOfRun } from '../../../src/app/outcome/describeChanges.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { serializeScenario } from '../../../src/engine/scenario/parse.ts'
import { withExperiments } from '../../../src/narration/causes/runExperiments.ts'
import { explainRecordedRun } from '../../../src/narration/story/explainRun.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { keyStepsOfRun } from '../../../src/store/player/keySteps.ts'
import { setLectureKeySteps } from '../../../src/store/player/lectureKeySteps.ts'
import { switchSteppingMode } from '../../../src/store/player/player.ts'
import { useCurrentLectureStopStore } from '../../../src/store/presentedStop.ts'
import { testCausesOfMainRun } from '../../../src/store/session/analyzeMainRun.ts'
import { analysisOf, outcomeTableOf } from '../../../src/store/session/conclusionOf.ts'
import { editScenario } from '../../../src/store/session/editScenario.ts'
import { finishedRunOf } from '../../../src/store/session/finishedRunOf.ts'
import { scenarioOfCurrentBranch } from '../../../src/store/session/openRun.ts'
import { performAction } from '../../../src/store/session/performAction.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { formatLink, parseLink } from '../../../src/store/url/link.ts'
import { resolveLink } from '../../../src/store/url/resolveLink.ts'
import { publicLecture } from '../../support/lectures.ts'
import { read, recorded } from '../../support/scenarios.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
})
afterEach(() => {
  setLectureKeySteps(undefined)
  useCurrentLectureStopStore.setState({ topic: undefined, task: undefined })
  switchSteppingMode('events')
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const runningActions = ({ actions }) => actions.filter((action) => !action.omitted).map((action) => action.do)
const currentActions = () => runningActions(scenarioOfCurrentBranch(opened())).filter((verb) => verb !== 'advance')

async function waitForRecording() {
  // The continuation starts in a microtask after the first recording.
  await new Promise((resolve) => setTimeout(resolve))
  await vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 60_000, interval: 5 })
}

async function showScreen(lectureId: string, stopId: string, index: number, task?) {
  const stop = (await publicLecture(lectureId)).sections.flatMap(({ stops }) => stops).find(({ id }) => id === stopId)
  const builtIn = typeof stop.scenario === 'string' ? stop.scenario : undefined
  await mainSession
    .getState()
    .open(builtIn ? (await loadBuiltInScenario(builtIn)).scenario : stop.scenario, { builtIn })
  await waitForRecording()
  setLectureKeySteps({ stop, current: stop.beats[index], onSelect() {} })
  useCurrentLectureStopStore.setState({ topic: stop.title, task })
  switchSteppingMode('keySteps')
  mainSession.getState().goTo(keyStepsOfRun(opened()).find(({ definition }) => definition === stop.beats[index]).step)
}

async function act(action) {
  expect(performAction(action)).toBe(true)
  await waitForRecording()
}

/** Returns the step at which the read would have arrived. */
async function dropRead(task?) {
  await showScreen('lecture-2', 'reading-a-file', 2, task)
  const { cursor, recording } = opened()
  await act({ do: 'drop', message: recording.step(cursor).messageId })
  return cursor
}

describe('a what-if in a lecture', { tags: ['slow'] }, () => {
  test('drops the message that the key step draws in flight', async () => {
    const delivery = await dropRead()
    expect(mainSession.getState().undoHistory.entries[0].before.cursor).toBe(delivery)
    expect(opened().cursor).toBe(delivery)
    expect(opened().recording.step(delivery).kind).toBe('drop')
  })

  test('omits the later script, also from the original run, and counts only the user’s change', async () => {
    await dropRead()
    const { original, changes } = finishedRunOf(opened())
    expect(currentActions()).toEqual(['write', 'read', 'drop'])
    expect(runningActions(original.scenario)).toEqual(['write', 'read'])
    expect(changes.map(({ action }) => action.do)).toEqual(['drop'])
    expect(describeChangesOfRun(opened())).toMatch(/^you dropped the message “[^”]*”$/)
  })

  test('has the same run in its link and in its file', async () => {
    await dropRead()
    const { scenario, source, protocol, length } = opened()
    const branch = scenarioOfCurrentBranch(opened())
    const { tree } = await resolveLink(parseLink(formatLink(opened())).link, scenario, source.builtIn)
    expect(runningActions(tree.branch(1).scenario)).toEqual(runningActions(branch))
    expect(recorded(protocol, read(JSON.parse(serializeScenario(branch)))).length).toBe(length)
  })

  test('keeps the whole script in a task', async () => {
    await dropRead({ task: {} })
    expect(currentActions()).toEqual(['write', 'read', 'read', 'crash', 'read', 'drop'])
  })

  test('keeps the first request and its maintenance on the screen before the first step', async () => {
    await showScreen('lecture-1', 'node-50-joins', 0)
    await act({ do: 'crash', node: 58 })
    await act({ do: 'crash', node: 44 })
    expect(currentActions()).toEqual(['join', 'stabilize', 'stabilize', 'crash', 'crash'])
  })

  test('tells the user’s changes from the faults of a stop’s own scenario', async () => {
    const listChanges = () =>
      withExperiments(opened().protocol, finishedRunOf(opened())).experiments.map(({ changes: [change] }) => [
        change.action?.do ?? change.settings[0],
        change.isByUser,
      ])
    await showScreen('chapter-quorums', 'two-replies-disagree', 1)
    await act({ do: 'crash', node: 'N2' })
    expect(listChanges()).toEqual([
      ['crash', true],
      ['drop', false],
    ])
    await showScreen('chapter-quorums', 'two-replies-disagree', 1)
    editScenario('R', (old) => ({ ...old, config: { ...old.config, r: 1 } }))
    await waitForRecording()
    expect(listChanges()).toEqual([
      ['config.r', true],
      ['drop', false],
    ])
  })

  test('runs the first request after the faults that set up the example', async () => {
    await showScreen('lecture-2', 'the-runtime', 0)
    mainSession.getState().goTo(0)
    await act({ do: 'crash', node: 'w1' })
    expect(currentActions()).toEqual(['slow', 'submit', 'crash'])
  })

  test('reaches an action that the user took while the run waited for an omitted crash', async () => {
    await showScreen('chapter-hdfs', 'replacing-a-replica', 0)
    await act({ do: 'crash', node: 'w4' })
    const crashes = opened().recording.steps.filter(({ kind }) => kind === 'crash')
    expect(crashes.map(({ node }) => String(node)).filter((node) => !node.includes('w4'))).toEqual([])
    expect(crashes).not.toEqual([])
  })
})

describe('the cause experiments of the page', { tags: ['slow'] }, () => {
  test('give the last key step the conclusion of `explain`, and keep the frame', async () => {
    await dropRead()
    const before = opened()
    expect(outcomeTableOf(before).columns).toEqual([])
    await testCausesOfMainRun()
    const { protocol, recording, scenario } = before
    const { conclusion, causes } = explainRecordedRun(protocol, scenarioOfCurrentBranch(before), recording, scenario)
    expect(causes.map(({ matters }) => matters)).toEqual([true])
    expect(sentenceToText(keyStepsOfRun(opened()).at(-1).headline)).toBe(conclusion)
    expect(opened()).not.toBe(before)
    expect(opened().frame).toBe(before.frame)
  })

  test('stop when the run is replaced, and start again when it returns', async () => {
    await dropRead()
    const replaced = opened()
    const testing = testCausesOfMainRun()
    mainSession.getState().undo()
    await testing
    expect(analysisOf(replaced)).toBeUndefined()
    mainSession.getState().redo()
    await testCausesOfMainRun()
    expect(analysisOf(replaced).isTooLarge).toBe(false)
  })

  test('report a run with too many changes', async () => {
    await showScreen('lecture-1', 'node-50-joins', 0)
    await act(Array.from({ length: 13 }, (_, i) => ({ do: i % 2 ? 'recover' : 'crash', node: 58 })))
    await testCausesOfMainRun()
    expect(analysisOf(opened())).toMatchObject({ isTooLarge: true, table: { columns: [] } })
  })
})
