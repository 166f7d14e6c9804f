import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { withEventNames } from '../../../src/engine/run/realignActions.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { defineBranchWithDeliveryOrder } from '../../../src/features/what-if/deliveryOrderBranch.ts'
import { DeliveryOrderEnumerator } from '../../../src/features/what-if/deliveryOrders.ts'
import { narratedChordProtocol } from '../../../src/narration/chord/protocol.ts'
import { useNotices } from '../../../src/store/notices.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { applyScenarioEdit } from '../../../src/store/session/userEdits.ts'
import { chordScenario, publicScenario } from '../../support/scenarios.ts'

const own = { builtIn: undefined } as const
const session = () => mainSession.getState()
const opened = () => {
  const found = session().opened
  if (found === undefined) throw new Error('nothing is open')
  return found
}
const toTheEnd = () => session().goTo(opened().length)
const notices = () => useNotices.getState().notices

let scenario: Scenario

beforeEach(() => {
  useNotices.setState({ notices: [] })
  scenario = chordScenario([{ do: 'lookup', from: 4, key: 37 }])
})

describe("an action at the end of the user's own scenario", () => {
  test('is appended to the scenario, and its first step is shown', async () => {
    await session().open(scenario, own)
    toTheEnd()
    const end = opened().length
    expect(session().act({ do: 'crash', node: 8 })).toEqual([])
    expect(opened().tree.branches).toHaveLength(1)
    expect(opened().scenario.actions).toEqual([...scenario.actions, { do: 'crash', node: 8 }])
    expect(opened().cursor).toBe(end + 1)
    expect(opened().frame.status(8)).toBe('crashed')
  })

  test('is added with its step number if the last action is still running', async () => {
    await session().open(scenario, own, { cursor: 2 })
    expect(session().act({ do: 'crash', node: 8 })).toEqual([])
    expect(opened().tree.branches).toHaveLength(1)
    expect(opened().scenario.actions.at(-1)).toEqual({
      do: 'crash',
      node: 8,
      at_step: 2,
      at_event: 'query 4>8',
    })
    expect(opened().cursor).toBe(3)
    expect(opened().frame.last?.kind).toBe('crash')
  })

  test('is rejected with errors if it is invalid, and changes nothing', async () => {
    await session().open(scenario, own)
    toTheEnd()
    expect(session().act({ do: 'join', node: 99, via: 4 })).not.toEqual([])
    expect(opened().scenario).toBe(scenario)
  })
})

test('a stopped recording resumes where it stopped', { tags: ['slow'] }, async () => {
  const long = Array.from({ length: 400 }, () => ({ do: 'stabilize', node: 'all' }))
  await session().open(chordScenario(long), own)
  session().cancelRecording()
  const { length, recording } = opened()
  expect([recording.complete, opened().isRecording]).toEqual([false, false])
  session().resumeRecording()
  await vi.waitFor(() => expect(opened().isRecording).toBe(false), 300_000)
  expect(opened().recording).toBe(recording)
  expect([recording.complete, opened().length > length]).toEqual([true, true])
})

describe('a user action opens a branch', () => {
  const twice = () =>
    chordScenario([
      { do: 'lookup', from: 4, key: 37 },
      { do: 'lookup', from: 8, key: 14 },
    ])

  test('with several actions, each starting after the earlier ones have settled', async () => {
    await session().open(twice(), { builtIn: 'x' }, { cursor: 2 })
    const join = { do: 'join', node: 50, via: 15 }
    expect(session().act([join, { do: 'stabilize', node: 50 }, { do: 'stabilize', node: 44 }])).toEqual([])
    const { actions } = opened().tree.branch(1).scenario
    expect(actions.slice(-3).map(({ do: verb }) => verb)).toEqual(['join', 'stabilize', 'stabilize'])
    for (const count of [actions.length - 2, actions.length - 1]) {
      const before = new ScenarioRun(narratedChordProtocol, { ...scenario, actions: actions.slice(0, count) })
      before.toEnd((actions[count - 1]?.at_step ?? 0) + 1)
      while (!before.isSettled && before.step());
      expect(actions[count]?.at_step).toBe(before.kernel.steps)
    }
  })

  test('before the scenario’s last action', async () => {
    const both = twice()
    await session().open(both, own, { cursor: 2 })
    session().act({ do: 'crash', node: 8 })
    expect(opened().tree.branches).toHaveLength(2)
    expect(opened().scenario).toBe(both)
  })

  test('at the end of a built-in scenario', async () => {
    await session().open(scenario, { builtIn: 'chord-lookup-37' })
    toTheEnd()
    session().act({ do: 'crash', node: 8 })
    expect(opened().tree.branches).toHaveLength(2)
  })

  test('if the run already has branches', async () => {
    await session().open(twice(), own, { cursor: 2 })
    session().act({ do: 'crash', node: 8 })
    session().switchTo(0)
    toTheEnd()
    session().act({ do: 'crash', node: 15 })
    expect(opened().tree.branches).toHaveLength(3)
  })
})

describe('changing a parameter in a branch', () => {
  test('keeps the user’s actions on nodes', async () => {
    await session().open(scenario, { builtIn: 'chord-lookup-37' }, { cursor: 2 })
    session().act({ do: 'crash', node: 8 })
    session().edit((old) => ({ ...old, seed: 9 }))
    expect(opened().scenario.actions.at(-1)).toMatchObject({ do: 'crash', node: 8, at_step: 2 })
    expect(opened().frame.status(8)).toBe('crashed')
  })

  test('keeps a user action on a message that still exists', async () => {
    await session().open(scenario, { builtIn: 'chord-lookup-37' }, { cursor: 2 })
    const [flying] = opened().frame.inFlight
    session().act({ do: 'drop', message: flying?.id })
    session().edit((old) => ({ ...old, title: 'dropped' }))
    expect(opened().scenario.actions.at(-1)).toMatchObject({ do: 'drop', message: flying?.id })
  })

  test('removes a user action on a message that no longer exists, with a notice', async () => {
    const twoLookups = chordScenario([
      { do: 'lookup', from: 4, key: 37 },
      { do: 'lookup', from: 8, key: 14 },
    ])
    await session().open(twoLookups, { builtIn: 'chord-lookup-37' })
    toTheEnd()
    const last = opened().recording.messages.at(-1)
    session().goTo((last?.endStep ?? 1) - 1)
    session().act({ do: 'drop', message: last?.id })
    const withoutSecond = (old) => ({ ...old, actions: old.actions.filter((_, i) => i !== 1) })
    expect(applyScenarioEdit(opened(), withoutSecond)).toMatchObject({ removedActions: 'byHand' })
    session().edit(withoutSecond)
    expect(opened().scenario.actions).toEqual([twoLookups.actions[0]])
    expect(notices()).toMatchObject([{ kind: 'info' }])
    expect(notices()[0].title).toMatchInlineSnapshot(`"Your actions on messages (such as drops) were removed"`)
  })

  test('keeps the scenario’s actions on messages, except for messages that no longer exist', async () => {
    const delayed = publicScenario('quorum-new-then-old')
    const delays = () => opened().scenario.actions.filter((action) => action.do === 'delay')
    await session().open(delayed, { builtIn: 'quorum-new-then-old' })
    session().edit((old) => ({
      ...old,
      basedOn: 'quorum-new-then-old',
      config: { ...(old.config as object), read: 'writeBack', w: 1 },
    }))
    expect(delays().map(({ message_name }) => message_name)).toEqual([
      'write writer>N2',
      'write writer>N3',
      'answer N3>bob',
    ])
    const withoutPuts = (old) => ({ ...old, actions: old.actions.filter((action) => action.do !== 'put') })
    expect(applyScenarioEdit(opened(), withoutPuts)).toMatchObject({ removedActions: 'someOfScript' })
    session().edit(withoutPuts)
    expect(delays().length).toBeLessThan(3)
    expect(notices()).toMatchObject([{ kind: 'info' }])
    expect(notices()[0].title).toMatchInlineSnapshot(
      `"Some of the scenario’s actions on messages (such as drops) were removed"`,
    )
  })
})

describe('while a long run is still being recorded', () => {
  const long = () => chordScenario(Array.from({ length: 3000 }, (_, i) => ({ do: 'lookup', from: 4, key: i % 64 })))
  const recorded = () =>
    new Promise<void>((resolve) => {
      const stop = mainSession.subscribe(({ opened }) => {
        if (opened?.isRecording) return
        stop()
        resolve()
      })
    })

  test('going to the end follows the recording to the end of the run', { tags: ['slow'] }, async () => {
    await session().open(long(), own)
    expect(opened().isRecording).toBe(true)
    session().goTo(Number.POSITIVE_INFINITY)
    const early = opened().cursor
    await recorded()
    expect(opened().cursor).toBe(opened().length)
    expect(opened().cursor).toBeGreaterThan(early)
    expect(opened().frame.cursor).toBe(opened().length)
  })

  test('moving to another step cancels an earlier request to go to the end', { tags: ['slow'] }, async () => {
    await session().open(long(), own)
    session().goTo(Number.POSITIVE_INFINITY)
    session().goTo(3)
    await recorded()
    expect(opened().cursor).toBe(3)
  })
})

test('editing a scenario keeps the contents of its files', async () => {
  await session().open({ ...scenario, files: { 'texts/a.txt': 'a' } }, own)
  expect(session().edit((old) => ({ ...old, seed: 9 }))).toEqual([])
  expect(opened().scenario).toMatchObject({ seed: 9, files: { 'texts/a.txt': 'a' } })
})

test('a ring that is too large for the page is rejected before it is built, and the open run stays', async () => {
  await session().open(scenario, own)
  const huge = chordScenario([], { config: { bits: 32, nodes: { count: 400_000, placement: 'hash' } } })
  const initialNodes = vi.spyOn(narratedChordProtocol, 'initialNodes')
  onTestFinished(() => initialNodes.mockRestore())
  const opening = session().open(huge, own)
  await expect(opening).rejects.toThrow(/400,000.*100,000/)
  await expect(opening).rejects.toThrowErrorMatchingInlineSnapshot(
    `[RangeError: The scenario has 400,000 nodes, but the page can show at most 100,000. Run it with the command-line tool instead.]`,
  )
  expect(initialNodes).not.toHaveBeenCalled()
  expect(opened().scenario).toBe(scenario)
})

test('a delivery order becomes a branch with one step per message, and has the predicted outcome', {
  tags: ['slow'],
}, async () => {
  const quorumRun = publicScenario('quorum-new-then-old')
  await session().open(quorumRun, { builtIn: 'quorum-new-then-old' }, { cursor: 12 })
  const simulation = new DeliveryOrderEnumerator(opened().protocol, quorumRun, 12)
  for (let orderResult = simulation.next(); orderResult !== undefined; orderResult = simulation.next()) {
    const { order, milestones } = orderResult
    session().addBranch(defineBranchWithDeliveryOrder(opened(), order))
    const { recording, cursor, branch, tree } = opened()
    expect([cursor, branch]).toEqual([12, tree.branches.length - 1])
    expect(order.map((_, i) => recording.step(13 + i)?.messageId)).toEqual(order)
    expect(recording.milestones.filter(({ step }) => step > 12)).toMatchObject(milestones)
    // The actions have the same event names as in a recording, so a link still works if the step numbers change.
    const { actions } = tree.branch(branch).scenario
    expect(actions.slice(-4).map((action) => withEventNames(action, recording))).toEqual(actions.slice(-4))
    session().switchTo(0)
  }
  expect(opened().tree.branches).toHaveLength(25)
})

describe('the notice about skipped actions', () => {
  test('appears for a file, and goes away with an edit', async () => {
    await session().open(chordScenario([{ do: 'drop', message: 99 }]), own)
    await vi.waitFor(() => expect(notices()).toHaveLength(1))
    session().edit((old) => ({ ...old, seed: 7 }))
    await vi.waitFor(() => expect(notices()).toEqual([]))
  })

  test('does not appear when the user’s move makes a scripted action impossible', async () => {
    await session().open(publicScenario('chord-join-50'), { builtIn: 'chord-join-50' }, { cursor: 3 })
    const [{ id }] = opened().recording.inFlightAt(3)
    expect(session().act({ do: 'drop', message: id })).toEqual([])
    await vi.waitFor(() => expect(opened().isRecording).toBe(false))
    expect(opened().tree.recorder(opened().branch).skippedActions()).not.toEqual([])
    expect(notices()).toEqual([])
  })
})

test('an edit says so if there are too many actions to keep at their events', async () => {
  const heals = Array.from({ length: 201 }, () => ({ do: 'heal', at_step: 2, at_event: 'query 4>8' }))
  await session().open(chordScenario([...scenario.actions, ...heals]), own)
  session().edit((old) => ({ ...old, title: 'Another title' }))
  const notice = expect.objectContaining({ title: 'Some actions now happen at other events' })
  expect(notices()).not.toContainEqual(notice)
  session().edit((old) => ({ ...old, actions: [{ do: 'lookup', from: 44, key: 50 }, ...old.actions] }))
  expect(notices()).toContainEqual(notice)
})
