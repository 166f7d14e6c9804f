import { describe, expect, test } from 'vitest'
import { runCorrectedChordWalk } from '../../../support/correctedChordWalk.ts'
import { chordResult, chordScenario, recordedChord } from '../../../support/scenarios.ts'

const corrected = (actions: Parameters<typeof chordScenario>[0], config = {}) =>
  chordScenario(actions, { config: { successors: 3, variant: 'corrected', ...config } })

describe('the corrected protocol (Zave 2017, How to Make Chord Correct)', () => {
  test("a joining node copies its predecessor's successor list, so its own list is full immediately", () => {
    const { node } = chordResult(corrected([{ do: 'join', node: 50, via: 15 }]))
    expect(node(50)).toMatchObject({ successors: [58, 4, 8], predecessor: 44 })
  })

  test("stabilize reads a closer successor's list before adopting that successor", () => {
    const { node, properties } = chordResult(
      corrected([
        { do: 'join', node: 50, via: 15 },
        { do: 'stabilize', node: 50 },
        { do: 'stabilize', node: 44 },
      ]),
    )
    expect(node(44).successor).toBe(50)
    expect([node(44).backups, node(58).predecessor]).toEqual([undefined, 50])
    expect(properties.ConnectedAppendages).toBe('holds')
  })

  test('when a dead successor is removed, an artificial entry at the end keeps the list full', () => {
    const recording = recordedChord(
      corrected([
        { do: 'crash', node: 15 },
        { do: 'stabilize', node: 8 },
      ]),
    )
    const dropped = recording.steps.find((step) => step.kind === 'timer')?.after
    expect([dropped?.successor, dropped?.backups]).toEqual([20, [32, 33]])
    const last = recording.frame(recording.length).state(8)
    expect([last?.successor, last?.backups]).toEqual([20, [32, 35]])
  })

  test('rectify accepts a more distant predecessor when the current predecessor is dead', () => {
    const { node } = chordResult(
      corrected([
        { do: 'crash', node: 15 },
        { do: 'stabilize', node: 8 },
      ]),
    )
    expect([node(20).predecessor, node(8).successor]).toEqual([8, 20])
  })

  test('rectify pings the current predecessor and keeps it if it is alive', () => {
    // Node 8 points past the live node 15, and its request to node 15 is lost. It therefore notifies node 20.
    const state = { 8: { successors: [20, 32, 35], predecessor: 4 } }
    const recording = recordedChord(
      corrected(
        [
          { do: 'stabilize', node: 8 },
          { do: 'drop', message: 5, at_step: 3 },
        ],
        { state },
      ),
    )
    const sent = recording.messages.map(({ from, to, message }) => [from, to, (message as { kind: string }).kind])
    expect(sent.slice(-3)).toEqual([
      [8, 20, 'notify'],
      [20, 15, 'ping'],
      [15, 20, 'ack'],
    ])
    expect(recording.frame(recording.length).state(20)?.predecessor).toBe(15)
  })

  test('a node that is waiting for a reply postpones requests for its own state', () => {
    const recording = recordedChord(
      corrected([
        { do: 'stabilize', node: 8, at_ms: 0 },
        { do: 'stabilize', node: 4, at_ms: 1 },
      ]),
    )
    const kinds = recording.messages.map(({ from, to, message }) => [from, to, (message as { kind: string }).kind])
    expect(kinds.slice(0, 3)).toEqual([
      [8, 15, 'askPredecessor'],
      [4, 8, 'askPredecessor'],
      [15, 8, 'predecessor'],
    ])
    expect(kinds).toContainEqual([8, 4, 'wait'])
    const wait = kinds.findIndex(([, , kind]) => kind === 'wait')
    expect(kinds.findIndex(([from, , kind]) => from === 8 && kind === 'predecessor')).toBeGreaterThan(wait)
  })

  test('when all nodes stabilize at once, the circular wait is eventually broken and the run ends', () => {
    const { properties } = chordResult(
      corrected([
        { do: 'stabilize', node: 'all', at_ms: 0 },
        { do: 'stabilize', node: 'all', at_ms: 1 },
      ]),
    )
    expect(properties.Ideal).toBe('holds')
  })

  test('reconcile and update do nothing', () => {
    const { steps } = chordResult(
      corrected([
        { do: 'reconcile', node: 'all' },
        { do: 'update', node: 'all' },
      ]),
    )
    expect(steps).toBe(16)
  })

  test('the invariant holds during 1,000 random steps', { tags: ['slow'] }, () => {
    const { broken, joins, failures } = runCorrectedChordWalk(1, 1000)
    expect(broken).toBeUndefined()
    expect(Math.min(joins, failures)).toBeGreaterThan(0)
  })

  // Ten runs of 10^4 steps each.
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
    "the invariant holds during 10^5 random maintenance steps, joins and failures within Zave's assumption (part %i)",
    { tags: ['slow'] },
    (seed) => {
      const { broken, joins, failures } = runCorrectedChordWalk(seed, 10_000)
      expect(broken).toBeUndefined()
      expect([joins > 50, failures > 10]).toEqual([true, true])
    },
  )
})
