import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import { getChordNodeMenuItems } from '../../src/labs/chord/components/nodeMenuItems.ts'
import { createAddNodeAction, findLookupToVary } from '../../src/labs/chord/model/ringGestures.ts'
import { isOffered } from '../../src/labs/hdfs/controls/isOffered.ts'
import { buildHdfsMenu } from '../../src/labs/hdfs/controls/menuItems.ts'
import { createAddFileAction } from '../../src/labs/hdfs/controls/newFile.ts'
import { buildHdfsViewModel } from '../../src/labs/hdfs/model/hdfsViewModel.ts'
import { idOfRack } from '../../src/labs/hdfs/model/rackId.ts'
import { buildMapReduceNodeMenu } from '../../src/labs/mapreduce/controls/nodeActions.ts'
import { withMapTaskInOwnJob } from '../../src/labs/mapreduce/placing/ownJob.ts'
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
import { createAddWorkerAction } from '../../src/protocols/mapreduce/addWorker.ts'
import { seekClock } from '../../src/store/clock/clock.ts'
import { holdClock, useClock } from '../../src/store/clock/clockState.ts'
import { toggleClock } from '../../src/store/clock/toggleClock.ts'
import { useNotices } from '../../src/store/notices.ts'
import { jumpToStep } from '../../src/store/player/player.ts'
import { builtRunOf } from '../../src/store/session/builtRunOf.ts'
import { editScenario } from '../../src/store/session/editScenario.ts'
import { performAction } from '../../src/store/session/performAction.ts'
import { mainSession } from '../../src/store/session/session.ts'
import { entryToUndo } from '../../src/store/session/undoHistory.ts'
import {
  BUILDERS,
  openBuilder,
  opened,
  readSavedScenario,
  reload,
  setUpBuilderPage,
  timeOnClock_us,
  waitForRecording,
  watch,
} from '../support/builder.ts'
import { inputCount } from '../support/inputCount.ts'

setUpBuilderPage()

const pick = (items, number) => items[number % items.length]

/** Clicks a node, and then one of its buttons. */
const clickNode = (listItems) => (run, a, b) =>
  pick(
    listItems(pick(run.frame.addresses, a), run).filter(({ action, disabled }) => action && !disabled),
    b,
  )?.run

const perform = (action) => action && (() => performAction(action))

const addWorker = ({ frame }) => perform(createAddWorkerAction(frame))

/** Each gesture gets the run on screen and two random numbers. It returns a function if the page offers the gesture. */
const GESTURES = {
  'chord-build': [
    ({ frame }, id) => (frame.status(id % 64) ? undefined : perform(createAddNodeAction(frame, id % 64, false))),
    ({ frame }, key) => {
      const lookup = findLookupToVary(frame, 6)
      return perform(lookup && { ...lookup, key: key % 64 })
    },
    clickNode((node, { frame, scenario }) => getChordNodeMenuItems(node, frame, scenario)),
  ],
  'quorum-build': [
    clickNode((node, { frame, scenario }) => buildQuorumRequestItems(node, frame, scenario)),
    clickNode((node, { frame, scenario }) => buildQuorumNodeMenu(node, frame, scenario.config)),
  ],
  'mesos-build': [
    ({ frame }) => perform(createAddAgentAction(frame)),
    ({ frame }) => perform(createAddFrameworkAction(frame, true)),
    ({ frame }) => perform(createAddOwnFrameworkAction(frame)),
    (_run, cpus) => () =>
      editScenario('a size', (old) => findAgentSizeSetting(old, 'S1').withAmount(old, 'cpus', 2 + (cpus % 8))),
    ({ frame }, agent) => {
      const [offer] = findOffersOpenToUser(frame)
      const [task] = offer?.waiting[0] ?? []
      return task && (() => sendOfferAnswer(offer, { [task]: pick([...offer.offered.keys()], agent) }))
    },
    clickNode((node, { frame }) => getMesosNodeMenuItems(node, frame, { canBuild: true })),
  ],
  'mapreduce-build': [
    ({ recording }, task, worker) =>
      () =>
        editScenario('a placement', (old) =>
          withMapTaskInOwnJob(old, recording, { task: task % 3, worker: `w${1 + (worker % 4)}` }),
        ),
    addWorker,
    clickNode((node, { frame }) => buildMapReduceNodeMenu(node, frame)),
  ],
  'mapreduce-hdfs-build': [
    ({ frame, scenario: { config } }) => {
      const action = createAddFileAction(frame, config)
      return isOffered(action, frame, config) ? perform(action) : undefined
    },
    addWorker,
    ({ frame, scenario }, a, b) => {
      const model = buildHdfsViewModel(frame, scenario.config)
      const ids = [
        ...frame.addresses,
        ...model.racks.map(({ name }) => idOfRack(name)),
        ...model.blocks.map(({ id }) => id),
      ]
      const item = pick(buildHdfsMenu(pick(ids, a), frame, model, undefined), b)
      return item?.disabled ? undefined : item?.run
    },
  ],
}

/** The things that a user may do between two gestures. Each gets a random number below 1000. */
const INTERLUDES = {
  nothing() {},
  watch: (number) => watch(8 * number),
  glance: (number) => watch(number),
  settle: () => watch(),
  pause: toggleClock,
  seek: (number) => seekClock((useClock.getState().schedule.end_ms * number) / 999),
  'step back': (number) => jumpToStep(opened().cursor - 1 - (number % 30)),
  undo: () => mainSession.getState().undo(),
  reload,
}

const moves = fc.array(
  fc.record({
    interludes: fc.array(fc.tuple(fc.constantFrom(...Object.keys(INTERLUDES)), fc.nat(999)), { maxLength: 3 }),
    gesture: fc.nat(99),
    numbers: fc.tuple(fc.nat(999), fc.nat(999)),
  }),
  { minLength: 3, maxLength: 7 },
)

const listEvents = (steps) => steps.map(({ kind, node, from, time_us }) => [kind, node, from, time_us].join())

/** Checks that the last gesture has a step at the time that was shown, and that the earlier steps have not changed. */
function expectGestureAt({ cursor, recording }, time_us) {
  const run = opened()
  const { actions, step } = builtRunOf(run).gestures.find((gesture) => gesture.step > cursor) ?? {}
  expect(actions, 'the gesture has no step').toBeDefined()
  expect([run.recording.step(step).time_us, step <= run.cursor]).toEqual([time_us, true])
  expect(listEvents(run.recording.steps.slice(0, cursor))).toEqual(listEvents(recording.steps.slice(0, cursor)))
}

async function expectSavedFileToGiveSameRun() {
  const { protocol, recording, tree } = opened()
  const saved = new Recorder(protocol, await readSavedScenario())
  saved.advance(recording.length + 1)
  expect(listEvents(saved.recording.steps)).toEqual(listEvents(recording.steps))
  expect(resultOfRecorder(saved)).toEqual(resultOfRecorder(tree.recorder(0)))
}

test.each(BUILDERS)(
  'random gestures in %s happen at the time shown, and the saved file gives the same run',
  { tags: ['slow'] },
  async (name) => {
    const effective = new Set()
    const property = fc.asyncProperty(moves, async (list) => {
      await openBuilder(name)
      for (const { interludes, gesture, numbers } of list) {
        for (const [interlude, number] of interludes) {
          await INTERLUDES[interlude](number)
          await waitForRecording()
        }
        // The clock waits while the user chooses.
        const release = holdClock()
        const [shown, time_us] = [opened(), timeOnClock_us() ?? opened().frame.now_us]
        const offered = pick(GESTURES[name], gesture)(shown, ...numbers)
        release()
        if (offered === undefined) continue
        offered()
        await waitForRecording()
        expect(useNotices.getState().notices.filter(({ kind }) => kind === 'error')).toEqual([])
        expect([opened().tree === shown.tree, opened().tree.branches.length]).toEqual([false, 1])
        effective.add(gesture % GESTURES[name].length)
        if (typeof entryToUndo(mainSession.getState().undoHistory).change !== 'string') expectGestureAt(shown, time_us)
      }
      await expectSavedFileToGiveSameRun()
    })
    await fc.assert(property, { numRuns: Math.max(25, inputCount(40)), endOnFailure: true })
    expect(effective.size).toBe(GESTURES[name].length)
  },
)

test('a node that is added halfway through a join starts before that join ends', async () => {
  await openBuilder('chord-build')
  watch()
  performAction(createAddNodeAction(opened().frame, 10, false))
  await waitForRecording()
  watch(200)
  expect(opened().frame.inFlight).not.toEqual([])
  performAction(createAddNodeAction(opened().frame, 12, false))
  await waitForRecording()
  watch()
  const { frame, scenario } = opened()
  expect(scenario.actions.at(-1)).toMatchObject({ do: 'join', node: 12, at_step: expect.any(Number) })
  expect([3, 10, 12].map((id) => frame.state(id).successor)).toEqual([10, 12, 21])
})
