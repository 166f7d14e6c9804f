import { readFileSync } from 'node:fs'
import { range } from 'd3-array'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { RandomStream } from '../../../../src/engine/kernel/random.ts'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { chordBuilderRules as rules } from '../../../../src/labs/chord/builder/rules.ts'
import { getChordNodeMenuItems } from '../../../../src/labs/chord/components/nodeMenuItems.ts'
import { createRingPartitionEntry } from '../../../../src/labs/chord/components/partitionEntries.ts'
import { createActionsToChangeNodeId } from '../../../../src/labs/chord/model/nodeMove.ts'
import { createAddNodeAction, findLookupToVary } from '../../../../src/labs/chord/model/ringGestures.ts'
import { buildRingSnapshot, getRingNodeStatus } from '../../../../src/labs/chord/model/ringSnapshot.ts'
import { describeSettledRun } from '../../../../src/scene/builder/builderSentence.ts'
import { ClockSchedule } from '../../../../src/scene/builder/clockSchedule.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { loadBuiltInScenario } from '../../../../src/store/loading/builtInScenarios.ts'
import { useNotices } from '../../../../src/store/notices.ts'
import { builtRunOf } from '../../../../src/store/session/builtRunOf.ts'
import { performAction } from '../../../../src/store/session/performAction.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { inputCount } from '../../../support/inputCount.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const sentence = () => sentenceToText(describeSettledRun(rules, builtRunOf(opened())))
const activityAt = (step: number) => sentenceToText(rules.describeActivity(opened().recording.frame(step)))

async function settle() {
  do await new Promise((resolve) => setImmediate(resolve))
  while (opened().isRecording)
  mainSession.getState().goTo(opened().length)
}

/** Opens the builder and makes each gesture on the settled ring. A gesture is an action or a function. */
async function build(gestures, config = {}) {
  const { scenario } = await loadBuiltInScenario('chord-build')
  await mainSession
    .getState()
    .open({ ...scenario, config: { ...scenario.config, ...config } }, { builtIn: 'chord-build' })
  await settle()
  for (const gesture of gestures) {
    useNotices.setState({ notices: [] })
    if (typeof gesture === 'function') gesture(opened())
    else performAction(gesture)
    await settle()
    expect(useNotices.getState().notices).toEqual([])
  }
}

const join = (node: number, via = 3) => ({ do: 'join', node, via })
const crash = (node: number) => ({ do: 'crash', node })
const choose = (node: number, label: string) => (run) =>
  getChordNodeMenuItems(node, run.frame, run.scenario)
    .find((item) => item.label === label)
    .run()
const drag = (from: number, to: number) => (run) =>
  performAction(createActionsToChangeNodeId(buildRingSnapshot(run.frame, getDisplayedStepDetails(run.frame)), from, to))
const partition = (side: string) => (run) => createRingPartitionEntry(run.frame, 6).onSubmit({ side })
const isolate = (node: number) => choose(node, 'Partition from the rest')
const heal = choose(3, 'Heal the network')
const SEVEN_NODES = { nodes: [3, 10, 21, 29, 41, 52, 60] }
const FOUR_NODES = { nodes: [3, 21, 41, 52] }
const INTERLEAVED = partition('21,52')

describe('the sentence of a settled ring', () => {
  test.each([
    ['no gesture', [], {}],
    ['a join', [join(12)], {}],
    ['a crash', [crash(21)], {}],
    ['a crash without repair', [crash(21)], { autoRepair: false }],
    ['a crash with one successor', [crash(21)], { successors: 1 }],
    ['a departure', [{ do: 'leave', node: 21 }], {}],
    ['the crash of a node with a key', [{ do: 'put', from: 3, key: 14, value: 'x' }, crash(21)], {}],
    ['a recovery without live successors', [...[52, 3, 10, 60].map(crash), choose(52, 'Recover')], SEVEN_NODES],
    ['the crash of the last node', [21, 41, 3].map(crash), {}],
    ['a dragged node', [drag(21, 12)], {}],
    ['a node that is dragged back', [drag(21, 12), drag(12, 21)], {}],
    ['stabilization of a correct ring', [choose(3, 'Stabilize')], {}],
    ['a partition of one node', [isolate(41)], {}],
    ['a join during a partition', [isolate(41), join(12)], {}],
    ['healing a partition of one node', [isolate(41), heal], {}],
    ['a partition into two rings', [INTERLEAVED], FOUR_NODES],
    ['healing two rings', [INTERLEAVED, heal], FOUR_NODES],
    ['joining the other ring', [INTERLEAVED, heal, choose(21, 'Join again')], FOUR_NODES],
    ['a lookup on one of two rings', [INTERLEAVED, heal, { do: 'lookup', from: 3, key: 15 }], FOUR_NODES],
    ['healing a node whose successor has crashed', [isolate(41), crash(21), heal], {}],
  ])('after %s', async (_, gestures, config) => {
    await build(gestures, config)
    expect(sentence()).toMatchSnapshot()
  })
})

describe('the sentence of several gestures', () => {
  const lookUp = (key: number) => ({ do: 'lookup', from: 3, key })
  /** Makes each gesture one step after the previous gesture. */
  async function buildAtOnce(first, ...others) {
    const interrupt = (action) => (run) => {
      mainSession.getState().goTo(builtRunOf(run).gestures.at(-1).step)
      performAction(action)
    }
    await build([first, ...others.map(interrupt)])
  }

  test('reports a failed request, although a later request has succeeded', async () => {
    await buildAtOnce(lookUp(22), { do: 'partition', groups: [[3, 21], [41]] }, lookUp(19))
    expect(sentence()).toContain(
      '1 of 2 requests failed. A lookup from node 3 ends at node 3, which does not own key 22.',
    )
    expect(sentence()).toContain('node 41 has no reachable successor')
  })

  test('says that a lookup ended before the crash of a node on its path', async () => {
    await build([
      join(50),
      (run) => {
        mainSession.getState().goTo(builtRunOf(run).gestures.at(-1).step)
        performAction(lookUp(35))
      },
      (run) => {
        mainSession.getState().goTo(run.recording.returnedStep(run.frame.operations.at(-1).id))
        performAction(crash(21))
      },
    ])
    expect(sentence()).toContain('Before node 21 crashed, a lookup from node 3 found key 35 at node 41 in 2 hops.')
  })

  test('reports the user’s lookup, although the opening lookup starts later', async () => {
    await build([
      () => {
        mainSession.getState().goTo(0)
        performAction(lookUp(5))
      },
    ])
    expect(sentence()).toBe('You looked up key 5. A lookup from node 3 finds key 5 at node 21 in 1 hop.')
  })

  test('tells a node that has joined from a node whose only successor has crashed', async () => {
    await buildAtOnce(crash(3), join(50, 41), join(30, 21))
    expect(sentence()).toMatch(/A ring exists, but node 50 has no live successor\. Node 30 has joined\.$/)
  })
})

describe('the clock', () => {
  async function watch(action) {
    await build([action])
    const { recording, scenario, gestures } = builtRunOf(opened())
    const schedule = new ClockSchedule(recording, {
      rate: rules.findRate(scenario),
      isFollowed: (message) => rules.isFollowed(message, recording),
      messagePlayback_ms: rules.messagePlayback_ms,
      watchedWaits: rules.listWatchedWaits(recording),
      actionSteps: [gestures[0].step],
    })
    const secondsUntil = (step) => (schedule.positionOfStep(step) - schedule.positionOfStep(gestures[0].step)) / 1000
    const activities = range(gestures[0].step, recording.length).map(activityAt)
    return { recording, secondsUntil, activities: activities.filter((text, i) => text !== activities[i - 1]) }
  }

  test('plays a join in 5 to 8 s', async () => {
    const { recording, secondsUntil, activities } = await watch(join(12))
    expect(secondsUntil(recording.length)).toSatisfy((seconds) => seconds >= 5 && seconds <= 8)
    expect(activities).toMatchSnapshot()
  })

  test('plays the first timeout after a crash in about 3 s', async () => {
    const { recording, secondsUntil, activities } = await watch(crash(21))
    expect(secondsUntil(recording.steps.find(({ kind }) => kind === 'timer').index)).toBeCloseTo(3, 0)
    expect(activities).toMatchSnapshot()
  })
})

/** Maps a pattern to its meaning, which reads the frame without the lab's helpers. */
function listClaims(frame) {
  const isUp = (id) => frame.status(id) === 'up'
  const members = frame.addresses.filter((id) => isUp(id) && frame.state(id).successor !== null).sort((a, b) => a - b)
  const successorOf = (id) => frame.state(id).successor
  const reaches = (a, b) =>
    isUp(b) && (frame.networkPartition ?? [[a, b]]).some((side) => side.includes(a) && side.includes(b))
  const isRing = (ids) => ids.every((id) => ids.includes(successorOf(id)))
  const isOneRing = () => members.every((id, i) => successorOf(id) === members[(i + 1) % members.length])
  const listOf = (id) => [successorOf(id), ...frame.state(id).backups]
  return [
    [/Node (\d+) has crashed/g, (id) => frame.status(id) === 'crashed'],
    [/Node (\d+) is unreachable, but node (\d+)/g, (other, id) => isUp(other) && !reaches(id, other)],
    [/Node (\d+) [^.]*but node (\d+) still has it as its successor/g, (other, id) => successorOf(id) === other],
    [
      /Node (\d+) [^.]*but node (\d+) still has it as its predecessor/g,
      (other, id) => frame.state(id).predecessor === other,
    ],
    [/Node (\d+) is joining/g, (id) => isUp(id) && !members.includes(id)],
    [/Node (\d+) has joined/g, (id) => members.includes(id) && members.some((other) => successorOf(other) === id)],
    [/Node (\d+) is now node (\d+)/g, (from, to) => !isUp(from) && members.includes(to)],
    [/The ring is \w+ without node (\d+)/g, (id) => !isUp(id) && isOneRing()],
    [/Node (\d+) now points to node (\d+)/g, (id, next) => successorOf(id) === next],
    [/Node (\d+) owns keys (\d+) to/g, (id, first) => (members.at(members.indexOf(id) - 1) + 1) % 64 === first],
    [/nodes (\d+) and (\d+) form a ring/g, (...ids) => isRing(ids)],
    [
      /node (\d+) has no \w+ successor/g,
      (id) => !listOf(id).some((other) => reaches(id, other) && members.includes(other)),
    ],
    [/The nodes form one ring/g, isOneRing],
    [/All successors and predecessors are correct[.,]/g, isOneRing],
    [/The network is partitioned/g, () => frame.networkPartition !== undefined],
  ] as const
}

test('random gestures at random steps are accepted, and their sentences agree with the frames', async () => {
  const checked = new Set<string>()
  function check(text: string, frame) {
    expect(text).not.toMatch(/undefined|no nodes|because|NaN/)
    for (const [pattern, holds] of listClaims(frame))
      for (const [, ...numbers] of text.matchAll(pattern)) {
        expect(holds(...numbers.map(Number)), `${pattern} in “${text}”`).toBe(true)
        checked.add(pattern.source)
      }
  }
  for (let seed = 1; seed <= Math.max(24, inputCount(60)); seed++) {
    const random = new RandomStream(seed, 'workload')
    const pick = (items) => items[random.below(items.length)]
    await build([], {
      variant: ['lecture', 'lecture', 'paper', 'corrected'][seed % 4],
      ...(seed % 3 === 0 && SEVEN_NODES),
    })
    for (let i = 0; i < 8; i++) {
      const start = builtRunOf(opened()).gestures.at(-1)?.step ?? 0
      if (random.below(3) === 0) mainSession.getState().goTo(start + random.below(opened().length - start + 1))
      const { frame, scenario, cursor } = opened()
      const [node, free] = [pick(frame.addresses), pick(range(64).filter((id) => frame.status(id) === undefined))]
      const [lookup, form] = [findLookupToVary(frame, 6), createRingPartitionEntry(frame, 6)]
      const items = getChordNodeMenuItems(node, frame, scenario).filter(({ disabled }) => !disabled)
      const gestures = [
        () => performAction(createAddNodeAction(frame, free, false)),
        lookup && (() => performAction({ ...lookup, key: free })),
        getRingNodeStatus(frame, node) === 'member' && (() => drag(node, free)(opened())),
        form && (form.run ?? (() => form.onSubmit({ side: form.fields[0].initial }))),
        ...[...items.filter(({ isPrimary }) => isPrimary), pick([...items, undefined])].map((item) => item?.run),
      ]
      useNotices.setState({ notices: [] })
      pick(gestures.filter(Boolean))()
      await settle()
      expect(useNotices.getState().notices, `seed ${seed}`).toEqual([])
      check(sentence(), opened().frame)
      for (let step = cursor; step < opened().length; step += 3) check(activityAt(step), opened().recording.frame(step))
    }
  }
  expect(
    listClaims(opened().frame)
      .map(([{ source }]) => source)
      .filter((source) => !checked.has(source)),
  ).toEqual([])
})
