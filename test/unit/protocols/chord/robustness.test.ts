/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { findKeyOwner } from '../../../../src/protocols/dht/identifiers.ts'
import { chordResult, chordScenario, type Document, LECTURE_NODES, recordedChord } from '../../../support/scenarios.ts'

const withLists = (actions: readonly Document[], config: Document = {}) =>
  chordScenario(actions, { config: { successors: 3, ...config } })

/** Returns the `count` nodes that follow `id` in the ring. */
function nextNodes(id: number, count: number, nodes: readonly number[]): number[] {
  const at = nodes.indexOf(id)
  return Array.from({ length: count }, (_, j) => nodes[(at + 1 + j) % nodes.length] as number)
}

describe('C5 (CS162 slide 30): each node keeps the k > 1 immediate successors', () => {
  test('a stable ring starts with full lists', () => {
    for (const { id, successors } of chordResult(withLists([])).nodes as never as {
      id: number
      successors: number[]
    }[]) {
      expect(successors).toEqual(nextNodes(id, 3, LECTURE_NODES))
    }
  })

  test('the reply to stabilize carries k - 1 successors, and the requester puts the replying node in front of them', () => {
    const state = { 44: { successors: [58], predecessor: 35 } }
    const recording = recordedChord(withLists([{ do: 'stabilize', node: 44 }], { state }))
    expect(recording.messages[1]).toMatchObject({
      from: 58,
      to: 44,
      message: { kind: 'predecessor', predecessor: 44, successors: [4, 8] },
    })
    const after = recording.frame(recording.length).state(44)
    expect([after?.successor, after?.backups]).toEqual([58, [4, 8]])
  })

  test('after a timeout, a dead successor is replaced by the next node in the list', () => {
    const recording = recordedChord(
      withLists([
        { do: 'crash', node: 15 },
        { do: 'stabilize', node: 8 },
      ]),
    )
    const timeout = recording.steps.find((step) => step.kind === 'timer')
    expect(timeout).toMatchObject({ node: 8, before: { successor: 15 }, after: { successor: 20 } })
    expect(timeout?.sent.map((id) => recording.message(id))).toMatchObject([
      { to: 20, message: { kind: 'askPredecessor' } },
    ])
    expect(timeout && narrateStepAsText(timeout, narratedChordProtocol as never)).toMatchInlineSnapshot(
      `"Node 8 gets no reply from node 15, so it makes node 20 its successor. It asks its successor, node 20, for 20’s predecessor."`,
    )
  })

  test('check_predecessor sets a dead predecessor to nil and keeps a live predecessor', () => {
    const { node } = chordResult(
      withLists([
        { do: 'crash', node: 15 },
        { do: 'checkPredecessor', node: 20 },
        { do: 'checkPredecessor', node: 32 },
      ]),
    )
    expect([node(20).predecessor, node(32).predecessor]).toEqual([null, 20])
  })

  test.each(['lecture', 'paper', 'corrected'])(
    'maintenance makes the ring ideal after any single crash (%s)',
    (variant) => {
      for (const failed of LECTURE_NODES) {
        const { properties } = chordResult(
          withLists(
            [
              { do: 'crash', node: failed },
              { do: 'maintain', rounds: 5 },
            ],
            { variant },
          ),
        )
        expect([failed, properties.Ideal]).toEqual([failed, 'holds'])
      }
    },
  )

  test.each([
    ['successor', 'recursive'],
    ['successor', 'iterative'],
    ['finger', 'recursive'],
    ['finger', 'iterative'],
  ])('when half of the nodes crash, lookups continue at the next best node (%s, %s)', (routing, mode) => {
    const dead = [8, 20, 35, 58]
    const live = LECTURE_NODES.filter((id) => !dead.includes(id))
    const actions = [
      ...dead.map((node) => ({ do: 'crash', node })),
      ...live.flatMap((from) => [0, 6, 17, 33, 40, 60].map((key) => ({ do: 'lookup', from, key }))),
    ]
    const { operations } = chordResult(withLists(actions, { routing, mode, variant: 'paper' }))
    expect(operations).toHaveLength(24)
    // Every list still has a live node, so the live nodes form a ring that defines the correct owner.
    for (const { key, owner, ok } of operations) expect([owner, ok]).toEqual([findKeyOwner(key, live), true])
  })

  test('a query fails when no node is left to try, and the run ends', () => {
    const { operations } = chordResult(
      withLists([
        { do: 'crash', node: 8 },
        { do: 'crash', node: 15 },
        { do: 'crash', node: 20 },
        ...[32, 35, 44, 58].map((node) => ({ do: 'crash', node })),
        { do: 'lookup', from: 4, key: 30 },
      ]),
    )
    expect(operations).toMatchObject([{ owner: null, hops: null, ok: false, path: [4] }])
  })

  test('a recovered node does not wait for replies to requests that it sent before the crash', () => {
    const { properties } = chordResult(
      withLists([
        { do: 'stabilize', node: 8, at_ms: 0 },
        { do: 'crash', node: 8, at_ms: 5 },
        { do: 'recover', node: 8, at_ms: 500 },
        { do: 'maintain', rounds: 2 },
      ]),
    )
    expect(properties.Ideal).toBe('holds')
  })
})

describe('periodic maintenance', () => {
  const maintenance = { stabilize_ms: 100, fixFingers_ms: 50, checkPredecessor_ms: 150 }

  test.each(['lecture', 'paper', 'corrected'])(
    'repairs the ring automatically after joins and crashes (%s)',
    (variant) => {
      const { properties } = chordResult(
        chordScenario(
          [
            { do: 'join', node: 50, via: 15 },
            { do: 'crash', node: 20, at_ms: 500 },
            { do: 'crash', node: 44, at_ms: 900 },
          ],
          { config: { successors: 3, variant, routing: 'finger', maintenance }, until_ms: 8000 },
        ),
      )
      expect(Object.entries(properties).filter(([, outcome]) => outcome === 'violated')).toEqual([])
    },
  )

  test('the run ends when no work is left, although the timers keep firing', () => {
    const { steps, time_us } = chordResult(
      chordScenario([{ do: 'lookup', from: 4, key: 37 }], { config: { maintenance } }),
    )
    expect([steps > 8, time_us]).toEqual([true, 70_000])
  })

  test('the interval can be drawn at random between two bounds', () => {
    const scenario = chordScenario([], {
      config: { nodes: [4, 20], maintenance: { stabilize_ms: { min: 100, max: 200 } } },
      until_ms: 20_000,
    })
    const at = recordedChord(scenario)
      .steps.filter((step) => step.kind === 'timer' && step.node === 4)
      .map((step) => step.time_us / 1000)
    const gaps = at.slice(1).map((time, i) => time - (at[i] as number))
    expect([Math.min(...gaps) >= 100, Math.max(...gaps) <= 200, new Set(gaps).size > 20]).toEqual([true, true, true])
  })
})

test('without timeouts (slide 13), a lookup sent to a dead node is lost, and the narration says that there is no retry', () => {
  const lost = (successors: number) => {
    const recording = recordedChord(
      chordScenario(
        [
          { do: 'crash', node: 20 },
          { do: 'lookup', from: 80, key: 42 },
        ],
        { config: { bits: 7, nodes: [20, 32, 45, 80, 96, 112], routing: 'finger', successors } },
      ),
    )
    const step = recording.steps.find(({ kind }) => kind === 'lost')
    expect(step).toMatchObject({ node: 20, from: 80, input: { kind: 'query' } })
    expect(recording.steps.some(({ kind }) => kind === 'timer')).toBe(successors > 1)
    return step && narrateStepAsText(step, narratedChordProtocol)
  }
  expect(lost(1)).not.toBe(lost(2))
  expect(lost(1)).toMatchInlineSnapshot(
    `"The message lookup(42) from node 80 is lost, because node 20 is down. Without successor lists, this protocol has no timeouts, so node 80 will not retry."`,
  )
  expect(lost(2)).toMatchInlineSnapshot(`"The message lookup(42) from node 80 is lost, because node 20 is down."`)
})

test('a node that replies for a dead owner is described as a replica holder until it learns that it owns the key', () => {
  const recording = recordedChord(
    withLists(
      [
        { do: 'crash', node: 15 },
        { do: 'get', from: 4, key: 14 },
        { do: 'checkPredecessor', node: 20 },
        { do: 'stabilize', node: 8 },
        { do: 'get', from: 4, key: 14 },
      ],
      { keys: { 14: 'V14' }, replicas: 3 },
    ),
  )
  const answers = recording.steps
    .filter(({ node, notes }) => node === 20 && notes.some(({ sends }) => JSON.stringify(sends)?.includes('V14')))
    .map((step) => narrateStepAsText(step, narratedChordProtocol))
  expect(answers).toHaveLength(2)
  expect(answers[0]).not.toBe(answers[1])
  expect(answers[0]).toMatchInlineSnapshot(
    `"Node 20 holds a replica of key 14 and reads its value. It replies with V14 to node 4, where the request started."`,
  )
  expect(answers[1]).toMatchInlineSnapshot(
    `"Node 20 is responsible for key 14 and reads its value. It replies with V14 to node 4, where the request started."`,
  )
  expect(recording.milestones.at(-1)?.id).toBe('read(20, 14)')
})

describe('joining as in the simulator of Stoica et al. 2003', () => {
  const config = { successors: 3, variant: 'paper' }

  test("the new node copies its successor's list and stabilizes immediately", () => {
    const { node } = chordResult(chordScenario([{ do: 'join', node: 50, via: 15 }], { config }))
    expect([node(50).successors, node(58).predecessor]).toEqual([[58, 4, 8], 50])
  })

  test('the join fails with a milestone if the successor is dead, and can be retried', () => {
    const actions = [
      { do: 'crash', node: 58 },
      { do: 'join', node: 50, via: 15, mark: 'first' },
    ]
    const recording = recordedChord(chordScenario(actions, { config }))
    expect(recording.milestones.map(({ kind }) => kind)).toContain('joinFailed')
    expect(chordResult(chordScenario(actions, { config })).node(50).successor).toBeNull()
    const again = [...actions, { do: 'maintain', rounds: 1 }, { do: 'join', node: 50, via: 15 }]
    expect(chordResult(chordScenario(again, { config })).node(50).successor).toBe(4)
  })
})
