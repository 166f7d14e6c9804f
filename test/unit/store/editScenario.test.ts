import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { createScenarioFromText } from '../../../src/labs/mapreduce/textScenario.ts'
import { createReplicaCountEditor } from '../../../src/labs/quorum/actions/replicaCountEditor.ts'
import { rerunWorstCaseWithQuorumSizes } from '../../../src/labs/quorum/sliders/sliderRun.ts'
import { applyRingToScenario } from '../../../src/problems/chord/ringOfScenario.ts'
import { withQuorumConfig } from '../../../src/protocols/quorum/scenarioEdits.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { useNotices } from '../../../src/store/notices.ts'
import { usePlayer } from '../../../src/store/player/player.ts'
import { editScenario } from '../../../src/store/session/editScenario.ts'
import { performAction } from '../../../src/store/session/performAction.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { publicText } from '../../support/scenarios.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('fetch', async (address) => new Response(publicText(String(address).replace(/^.*\/(.*)\.json$/, '$1'))))
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const notice = () => useNotices.getState().notices.at(-1)?.title
const titleAndSummary = () => [opened()?.scenario.title, opened()?.scenario.summary]
const marks = () => opened()?.recording.milestones.map(({ id }) => id)
const actionsOnMessages = () => opened()?.scenario.actions.filter(({ message }) => message !== undefined)
/** Returns the text for a parameter of the open scenario, such as `W = 3`. */
const parameterText = (name) => opened().protocol.display?.parameters(opened().scenario)[name]

/** Waits for the recording to finish, because a busy machine records a run in several time slices. */
const recorded = () => vi.waitFor(() => expect(opened()?.isRecording).toBe(false), { timeout: 300_000 })

async function edit(parameter, change) {
  editScenario(parameter, change)
  await recorded()
}
const setW = (w) => edit('W', (old) => withQuorumConfig(old, { w }))

async function openBuiltIn(name) {
  const loaded = await loadBuiltInScenario(name)
  if (!loaded.ok) throw new Error(loaded.lines.join(' '))
  await mainSession.getState().open(loaded.scenario, { builtIn: name })
  await recorded()
  return loaded.scenario
}

test('an edited run describes the change, and restoring the original values restores the built-in scenario', async () => {
  const original = await openBuiltIn('quorum-stale-read')
  const [before, beforeMarks] = [titleAndSummary(), marks()]
  await setW(3)
  for (const text of titleAndSummary()) {
    expect(text).toContain(parameterText('W'))
    expect(text).toContain(original.title)
  }
  expect(titleAndSummary()).toMatchInlineSnapshot(`
    [
      "W = 3 in “A stale read with W + R ≤ N”",
      "This is “A stale read with W + R ≤ N”, but with W = 3 instead of 1.",
    ]
  `)
  // The expectations of the built-in scenario may not hold for the edited run.
  expect(opened()?.scenario.expect).toEqual([])
  await setW(1)
  expect([titleAndSummary(), marks()]).toEqual([before, beforeMarks])
  expect(opened()).toMatchObject({ source: { builtIn: 'quorum-stale-read' }, scenario: original })
})

test('restoring the original values restores the actions on messages, although the edited run lacked those messages', async () => {
  const original = await openBuiltIn('quorum-new-then-old')
  await setW(3)
  await setW(2)
  expect(opened()?.scenario).toBe(original)
})

test('the same N gives the same run, regardless of the slider’s earlier values', { tags: ['slow'] }, async () => {
  const slide = createReplicaCountEditor()
  const setN = (n) => edit('N', (old) => slide(old, n))
  const messages = () => opened()?.recording.messages.map(({ message, to }) => [message.kind, to])
  const name = 'quorum-put-at-3-get-at-3'
  const original = await openBuiltIn(name)
  await setN(3)
  const [actions, sent] = [opened()?.scenario.actions, messages()]
  await openBuiltIn(name)
  mainSession.getState().goTo(29)
  await setN(4)
  const someLeftOut = notice()
  expect(someLeftOut).toBeDefined()
  expect(actionsOnMessages()).not.toEqual([])
  expect(someLeftOut).toMatchInlineSnapshot(`"Some of the scenario’s actions on messages (such as drops) were removed"`)
  expect(opened()?.cursor).toBeLessThan(29)
  await setN(3)
  expect([opened()?.scenario.actions, messages()]).toEqual([actions, sent])
  expect(actionsOnMessages()).toEqual([])
  expect(notice()).not.toBe(someLeftOut)
  expect(notice()).toMatchInlineSnapshot(`"The scenario’s actions on messages (such as drops) were removed"`)
  await setN(5)
  expect([opened()?.scenario, opened()?.cursor]).toEqual([original, 29])
})

test('a user action in an edited run does not repeat the notice about removed actions', async () => {
  await openBuiltIn('quorum-put-at-3-get-at-3')
  const slide = createReplicaCountEditor()
  await edit('N', (old) => slide(old, 4))
  useNotices.setState({ notices: [] })
  mainSession.getState().goTo(opened()?.length)
  expect(mainSession.getState().act({ do: 'crash', node: 'N1' })).toEqual([])
  expect(opened()?.scenario.actions.at(-1)).toMatchObject({ do: 'crash', node: 'N1' })
  expect(notice()).toBeUndefined()
})

test('an edited scenario that is reopened from a link remembers its original', { tags: ['slow'] }, async () => {
  const original = await openBuiltIn('quorum-stale-read')
  await setW(3)
  const edited = opened()?.scenario
  await mainSession.getState().open(JSON.parse(JSON.stringify(edited)), { builtIn: undefined })
  await recorded()
  await setW(4)
  expect(titleAndSummary()[0]).toContain(parameterText('W'))
  expect(titleAndSummary()[0]).toContain(original.title)
  expect(titleAndSummary()[0]).toMatchInlineSnapshot(`"W = 4 in “A stale read with W + R ≤ N”"`)
  await setW(1)
  expect(opened()?.source).toEqual({ builtIn: 'quorum-stale-read' })
})

test('a scenario with user actions does not revert to the built-in scenario', async () => {
  const original = await openBuiltIn('quorum-stale-read')
  mainSession.getState().goTo(12)
  expect(mainSession.getState().act({ do: 'crash', node: 'N1' })).toEqual([])
  await setW(2)
  await setW(1)
  expect(opened()?.source).toEqual({ builtIn: undefined })
  expect(titleAndSummary()[0]).toContain(original.title)
  expect(titleAndSummary()[0]).not.toBe(original.title)
  expect(titleAndSummary()[0]).toMatchInlineSnapshot(`"“A stale read with W + R ≤ N” with your actions"`)
})

test('editing the user’s own scenario keeps its title, but clears its outdated summary', async () => {
  const original = await openBuiltIn('quorum-stale-read')
  await mainSession.getState().open({ ...original, title: 'Tuesday' }, { builtIn: undefined })
  await recorded()
  await setW(3)
  expect(titleAndSummary()).toEqual(['Tuesday', ''])
})

/** Performs each action after the run has ended. */
async function doAtEnd(...actions) {
  for (const action of actions) {
    await recorded()
    usePlayer.getState().seek(opened().recording.length)
    expect(performAction(action)).toBe(true)
  }
  await recorded()
}

test.each([{ dimensions: 3 }, { overlay: 'kademlia' }])(
  'sequential actions stay sequential with %j, although a dropped message no longer exists',
  async (values) => {
    await openBuiltIn('overlays-can-lookup')
    usePlayer.getState().seek(1)
    performAction({ do: 'drop', message: opened().frame.inFlight[0].id })
    await doAtEnd({ do: 'put', from: 60, key: 30, value: 'red' }, { do: 'get', from: 8, key: 30 })
    await edit('it', (old) => ({ ...old, config: { ...old.config, ...values } }))
    const { recording } = opened()
    expect(recording.frame(recording.length).operations.map(({ result }) => result.value)).toEqual([null, null, 'red'])
  },
)

describe('an edit after the user’s actions', () => {
  beforeEach(() => useNotices.setState({ notices: [] }))
  async function actAt(step: number, action) {
    mainSession.getState().goTo(step)
    expect(mainSession.getState().act(action)).toEqual([])
    await recorded()
  }
  const crashedAtEnd = (node) => opened().recording.frame(opened().length).status(node) === 'crashed'
  const changeSeed = () => edit('seed', (old) => ({ ...old, seed: 9 }))

  test.each([0.3, 0.6, 1])('keeps a crash at %d of word count when the text changes', async (share) => {
    await openBuiltIn('mapreduce-word-count')
    await actAt(Math.floor(share * opened().length), { do: 'crash', node: 'w2' })
    for (const text of ['one word', 'to be or not to be, that is the question\n'.repeat(20)]) {
      await edit('text', (old) => createScenarioFromText('Your text', text, old))
      expect(crashedAtEnd('w2')).toBe(true)
      expect(notice()).toBeUndefined()
    }
  })

  test('says so if it removes them, and Undo restores them', async () => {
    await openBuiltIn('chord-join-50')
    await actAt(3, { do: 'crash', node: 15 })
    await edit('the nodes', (old) => applyRingToScenario(old, { bits: 6, nodes: [1, 15, 40] }))
    expect(notice()).toMatchInlineSnapshot(`"Your actions were removed"`)
    mainSession.getState().undo()
    await recorded()
    expect(crashedAtEnd(15)).toBe(true)
  })

  test('says so if it removes some of them', async () => {
    await openBuiltIn('chord-join-50')
    await actAt(3, { do: 'crash', node: 15 })
    await actAt(5, { do: 'crash', node: 8 })
    await edit('the nodes', (old) => ({ ...old, actions: old.actions.filter(({ node }) => node !== 8) }))
    expect(notice()).toMatchInlineSnapshot(`"Some of your actions were removed"`)
  })

  test('says so only if another branch has actions that the branch on screen lacks', async () => {
    await openBuiltIn('chord-join-50')
    await actAt(3, { do: 'crash', node: 15 })
    await actAt(5, { do: 'crash', node: 8 })
    await changeSeed()
    expect(notice()).toBeUndefined()
    mainSession.getState().undo()
    mainSession.getState().switchTo(0)
    await recorded()
    await changeSeed()
    expect(notice()).toMatchInlineSnapshot(`"Your other runs were removed"`)
  })

  test('does not count the drops that the quorum sliders create as the user’s', async () => {
    await openBuiltIn('quorum-sliders')
    for (const sizes of [{ n: 5, w: 1 }, { w: 3 }, { w: 5 }, { n: 3, w: 2 }]) {
      rerunWorstCaseWithQuorumSizes(sizes)
      await recorded()
      expect(notice()).toBeUndefined()
    }
  })

  test('says nothing if it removes only the lesson’s own actions', async () => {
    await openBuiltIn('chord-join-50')
    await edit('the nodes', (old) => applyRingToScenario(old, { bits: 6, nodes: [1, 15, 40] }))
    expect(notice()).toBeUndefined()
  })
})
