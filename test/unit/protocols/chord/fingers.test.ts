import { describe, expect, test } from 'vitest'
import { type ChordMessage, formatChordMessageLabel } from '../../../../src/protocols/chord/messages.ts'
import { findKeyOwner } from '../../../../src/protocols/dht/identifiers.ts'
import { chordResult, chordScenario, type Document, recordedChord } from '../../../support/scenarios.ts'

/** The ring of Stoica et al. 2003, figures 2 to 5, with m = 6. */
const PAPER_NODES = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56]
const paperRing = (actions: readonly Document[], config: Document = {}) =>
  chordScenario(actions, { config: { nodes: PAPER_NODES, routing: 'finger', ...config } })

/** By definition, finger[i] is the first node at or after n + 2^i. */
const expectedFingers = (n: number, bits: number, nodes: readonly number[]) =>
  Array.from({ length: bits }, (_, i) => findKeyOwner((n + 2 ** i) % 2 ** bits, nodes))

describe('C4 (CS162 slide 29): finger tables, m = 7, nodes 20, 32, 45, 80, 96, 112', () => {
  const nodes = [20, 32, 45, 80, 96, 112]
  const config = { bits: 7, nodes }

  test('fingers 0 to 4 of node 80 are node 96, finger 5 is node 112, and finger 6 is node 20 because (80 + 64) mod 128 = 16', () => {
    expect(chordResult(chordScenario([], { config })).node(80).fingers).toEqual([96, 96, 96, 96, 96, 112, 20])
  })

  test('a stable ring starts with correct finger tables', () => {
    for (const { id, fingers } of chordResult(chordScenario([], { config })).nodes) {
      expect(fingers).toEqual(expectedFingers(id, 7, nodes))
    }
  })

  test('fixFingers builds the table of node 80 entry by entry, using find_successor', () => {
    const scenario = chordScenario(
      [
        { do: 'join', node: 80, via: 20 },
        { do: 'stabilize', node: 80 },
        { do: 'stabilize', node: 45 },
        { do: 'fixFingers', node: 80 },
      ],
      { config: { bits: 7, nodes: nodes.filter((id) => id !== 80), routing: 'finger' } },
    )
    const recording = recordedChord(scenario)
    const tables = recording.steps
      .filter(({ node, before, after }) => node === 80 && before?.fingers !== after?.fingers)
      .map(({ after }) => after?.fingers)
    // The starts 81, 82, 84, 88 and 96 are at or before the successor, node 96. Only 112 and 16 need a lookup.
    expect(tables).toEqual([
      [96, 96, 96, 96, 96],
      [96, 96, 96, 96, 96, 112],
      [96, 96, 96, 96, 96, 112, 20],
    ])
    const fingerQueries = recording.messages
      .map(({ message }) => message as ChordMessage)
      .filter((message) => message.kind === 'query' && message.query.do === 'finger')
    expect(new Set(fingerQueries.map(({ query }) => query.key))).toEqual(new Set([112, 16]))
    expect(formatChordMessageLabel(fingerQueries[0])).toMatchInlineSnapshot(`"find_successor(112)"`)
  })

  test('fixFingers on "all" builds every node\'s table and corrects wrong entries', () => {
    const joined = chordScenario(
      [
        { do: 'join', node: 60, via: 20 },
        { do: 'maintain', rounds: 2 },
        { do: 'fixFingers', node: 'all' },
      ],
      { config },
    )
    const all = [...nodes, 60].sort((a, b) => a - b)
    for (const { id, fingers } of chordResult(joined).nodes) expect(fingers).toEqual(expectedFingers(id, 7, all))
  })
})

describe('the ring 1, 8, 14, 21, 32, 38, 42, 48, 51, 56 (Stoica et al. 2003, m = 6)', () => {
  test('the fingers of node 8 are 14, 14, 14, 21, 32, 42 (figure 4)', () => {
    expect(chordResult(paperRing([])).node(8).fingers).toEqual([14, 14, 14, 21, 32, 42])
  })

  test.each(['recursive', 'iterative'])(
    'the %s lookup of key 54 goes 8 → 42 → 51 and returns node 56 (figure 4)',
    (mode) => {
      const { operations } = chordResult(paperRing([{ do: 'lookup', from: 8, key: 54 }], { mode }))
      expect(operations).toMatchObject([{ owner: 56, path: [8, 42, 51, 56], hops: 3, ok: true }])
    },
  )

  test('with successors only, the same lookup visits every node in between (figure 3)', () => {
    const { operations } = chordResult(paperRing([{ do: 'lookup', from: 8, key: 54 }], { routing: 'successor' }))
    expect(operations[0]).toMatchObject({ path: [8, 14, 21, 32, 38, 42, 48, 51, 56], hops: 8 })
  })

  test('in an iterative lookup, node 8 contacts each node itself', () => {
    const { messages } = recordedChord(paperRing([{ do: 'lookup', from: 8, key: 54 }], { mode: 'iterative' }))
    expect(messages).toMatchObject([
      { from: 8, to: 42, message: { kind: 'ask' } },
      { from: 42, to: 8, message: { kind: 'next', next: 51 } },
      { from: 8, to: 51, message: { kind: 'ask' } },
      { from: 51, to: 8, message: { kind: 'next', next: 56 } },
      { from: 8, to: 56, message: { kind: 'query' } },
      { from: 56, to: 8, message: { kind: 'answer', owner: 56 } },
    ])
    expect(
      messages.map(({ message }) => formatChordMessageLabel(message as ChordMessage)).join('; '),
    ).toMatchInlineSnapshot(`"next(54)?; next = 51; next(54)?; next = 56; lookup(54); owner = 56"`)
  })

  test('when node 26 joins between nodes 21 and 32, key 24 moves to it and key 30 stays (figure 5)', () => {
    const keys = { 24: 'K24', 30: 'K30' }
    const { node, properties } = chordResult(
      paperRing(
        [
          { do: 'join', node: 26, via: 8 },
          { do: 'stabilize', node: 26 },
          { do: 'stabilize', node: 21 },
        ],
        { keys },
      ),
    )
    expect([node(26).keys, node(32).keys, node(21).successor]).toEqual([{ 24: 'K24' }, { 30: 'K30' }, 26])
    expect(properties.Ideal).toBe('holds')
  })

  const failures = [14, 21, 32].map((node) => ({ do: 'crash', node }))
  const lookup30 = { do: 'lookup', from: 8, key: 30 }

  test('without a successor list, after nodes 14, 21 and 32 crash, the lookup of key 30 returns node 42 instead of node 38 (IV-E.3)', () => {
    const { operations } = chordResult(paperRing([...failures, lookup30], { variant: 'paper' }))
    expect(operations).toMatchObject([{ owner: 42, ok: false, timeouts: 3 }])
  })

  test.each(['recursive', 'iterative'])('with a list of 4 successors, the %s lookup finds node 38', (mode) => {
    const { operations } = chordResult(paperRing([...failures, lookup30], { variant: 'paper', successors: 4, mode }))
    expect(operations).toMatchObject([{ owner: 38, path: [8, 38], ok: true }])
  })

  test.each(['successor', 'finger'])(
    'every key is found from every node with %s routing',
    { tags: ['slow'] },
    (routing) => {
      for (const mode of ['recursive', 'iterative']) {
        const actions = PAPER_NODES.flatMap((from) =>
          Array.from({ length: 64 }, (_, key) => ({ do: 'lookup', from, key })),
        )
        const { operations } = chordResult(paperRing(actions, { routing, mode }))
        expect(operations).toHaveLength(640)
        for (const { key, from, owner, path, ok } of operations) {
          expect([owner, ok, path[0], path.at(-1)]).toEqual([findKeyOwner(key, PAPER_NODES), true, from, owner])
        }
      }
    },
  )
})
