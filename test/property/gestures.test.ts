import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { serializeScenario } from '../../src/engine/scenario/parse.ts'
import { getChordNodeMenuItems } from '../../src/labs/chord/components/nodeMenuItems.ts'
import { createAddNodeAction, findLookupToVary } from '../../src/labs/chord/model/ringGestures.ts'
import { createAddFileAction } from '../../src/labs/hdfs/controls/newFile.ts'
import { buildMapReduceNodeMenu } from '../../src/labs/mapreduce/controls/nodeActions.ts'
import { withMapTaskOnWorker } from '../../src/labs/mapreduce/placing/placeMapTask.ts'
import { sendOfferAnswer } from '../../src/labs/mesos/answer/placeTask.ts'
import {
  createAddAgentAction,
  createAddFrameworkAction,
  createAddOwnFrameworkAction,
} from '../../src/labs/mesos/model/additions.ts'
import { findOffersOpenToUser } from '../../src/labs/mesos/model/openOffers.ts'
import { getMesosNodeMenuItems } from '../../src/labs/mesos/nodeActions.ts'
import { findAgentSizeSetting } from '../../src/labs/mesos/parameters/sizeSettings.ts'
import { buildQuorumNodeMenu } from '../../src/labs/quorum/actions/nodeActions.ts'
import { buildQuorumRequestItems } from '../../src/labs/quorum/actions/requestActions.ts'
import { readScenario } from '../../src/loading/readScenario.ts'
import { createAddWorkerAction } from '../../src/protocols/mapreduce/addWorker.ts'
import { connectStores } from '../../src/store/connectStores.ts'
import { loadBuiltInScenario } from '../../src/store/loading/builtInScenarios.ts'
import { useNotices } from '../../src/store/notices.ts'
import { stepThroughLastChange } from '../../src/store/player/ownSystemPlayback.ts'
import { jumpToStep, stopPlayback } from '../../src/store/player/player.ts'
import { showRunInDefaultSteppingMode } from '../../src/store/player/steppingMode.ts'
import { editScenario } from '../../src/store/session/editScenario.ts'
import { scenarioOfCurrentBranch } from '../../src/store/session/openRun.ts'
import { performAction } from '../../src/store/session/performAction.ts'
import { mainSession } from '../../src/store/session/session.ts'
import { inputCount } from '../support/inputCount.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  // With reduced motion, an action reaches its end without animation frames.
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
  connectStores()
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const pick = (items, number) => items[number % items.length]

async function settle() {
  do await new Promise((resolve) => setImmediate(resolve))
  while (opened().isRecording)
}

async function open(name) {
  await mainSession.getState().open((await loadBuiltInScenario(name)).scenario, { builtIn: name })
  await showRunInDefaultSteppingMode()
}

/** Clicks a node, and then one of its buttons. */
const clickNode = (listItems) => (run, a, b) =>
  pick(
    listItems(pick(run.frame.addresses, a), run).filter(({ action }) => action),
    b,
  )?.run()

const addWorker = ({ frame }) => performAction(createAddWorkerAction(frame))

/** The gestures of each system. Each gets the run on screen and two random numbers. */
const GESTURES = {
  'chord-build': [
    ({ frame }, id) => performAction(createAddNodeAction(frame, id % 64, false)),
    ({ frame }, key) => performAction({ ...findLookupToVary(frame, 6), key: key % 64 }),
    clickNode((node, { frame, scenario }) => getChordNodeMenuItems(node, frame, scenario)),
  ],
  'quorum-build': [
    clickNode((node, { frame, scenario }) => buildQuorumRequestItems(node, frame, scenario)),
    clickNode((node, { frame, scenario }) => buildQuorumNodeMenu(node, frame, scenario.config)),
  ],
  'mesos-build': [
    ({ frame }) => performAction(createAddAgentAction(frame)),
    ({ frame }) => performAction(createAddFrameworkAction(frame, true)),
    ({ frame }) => performAction(createAddOwnFrameworkAction(frame)),
    (_run, cpus) =>
      editScenario('a size', (old) => findAgentSizeSetting(old, 'S1').withAmount(old, 'cpus', 2 + (cpus % 8))),
    ({ frame }, agent) => {
      const [offer] = findOffersOpenToUser(frame)
      if (offer?.waiting[0]) sendOfferAnswer(offer, { [offer.waiting[0][0]]: pick([...offer.offered.keys()], agent) })
    },
    clickNode((node, { frame }) => getMesosNodeMenuItems(node, frame, { canBuild: true })),
  ],
  'mapreduce-build': [
    (_run, task, worker) =>
      editScenario('a placement', (old) =>
        withMapTaskOnWorker(old, { task: task % 3, worker: `w${1 + (worker % 4)}` }),
      ),
    addWorker,
    clickNode((node, { frame }) => buildMapReduceNodeMenu(node, frame)),
  ],
  'mapreduce-hdfs-build': [
    ({ frame, scenario }) => performAction(createAddFileAction(frame, scenario.config)),
    addWorker,
    clickNode((node, { frame }) => buildMapReduceNodeMenu(node, frame, { hasJob: false })),
  ],
}

const moves = fc.array(
  fc.record({
    gesture: fc.nat(99),
    numbers: fc.tuple(fc.nat(999), fc.nat(999)),
    before: fc.constantFrom('wait', 'wait', 'wait', 'undo', 'stop halfway'),
  }),
  { minLength: 3, maxLength: 7 },
)

test.each(Object.keys(GESTURES))(
  'random gestures in %s give the same run as its saved file',
  { tags: ['slow'] },
  async (name) => {
    const effective = new Set()
    const property = fc.property(moves, async (list) => {
      await open(name)
      for (const { gesture, numbers, before } of list) {
        if (before === 'undo') mainSession.getState().undo()
        await settle()
        if (before === 'stop halfway') {
          stepThroughLastChange()
          jumpToStep(Math.floor((opened().cursor + opened().length) / 2))
        }
        const { tree } = opened()
        pick(GESTURES[name], gesture)(opened(), ...numbers)
        await settle()
        if (opened().tree === tree) continue
        effective.add(gesture % GESTURES[name].length)
        expect([opened().cursor, opened().tree.branches.length]).toEqual([opened().length, 1])
      }
      const run = opened()
      const saved = await readScenario(serializeScenario(scenarioOfCurrentBranch(run)))
      expect(simulate(run.protocol, saved.scenario)).toEqual(resultOfRecorder(run.tree.recorder(run.branch)))
    })
    await fc.assert(property, { numRuns: Math.max(25, inputCount(40)), endOnFailure: true })
    expect(effective.size).toBe(GESTURES[name].length)
  },
)

test('a node that is added halfway through a join starts before that join ends', async () => {
  await open('chord-build')
  performAction(createAddNodeAction(opened().frame, 10, false))
  await settle()
  stepThroughLastChange()
  stopPlayback()
  expect(opened().frame.inFlight).not.toEqual([])
  performAction(createAddNodeAction(opened().frame, 12, false))
  await settle()
  const { frame, scenario, cursor, length } = opened()
  expect(scenario.actions.at(-1)).toMatchObject({ do: 'join', node: 12, at_step: expect.any(Number) })
  expect([3, 10, 12].map((id) => frame.state(id).successor)).toEqual([10, 12, 21])
  expect(cursor).toBe(length)
})

test('an action at an earlier step removes all later actions of the user, and says so', async () => {
  await open('chord-build')
  const start = opened().length
  for (const id of [10, 50]) {
    performAction(createAddNodeAction(opened().frame, id, false))
    await settle()
  }
  jumpToStep(start + 1)
  performAction({ do: 'crash', node: 41 })
  await settle()
  expect(opened().scenario.actions).toMatchObject([
    { do: 'lookup' },
    { do: 'join', node: 10 },
    { do: 'crash', node: 41 },
  ])
  expect(useNotices.getState().notices.map(({ title }) => title)).toContain('Your later actions were removed')
})
