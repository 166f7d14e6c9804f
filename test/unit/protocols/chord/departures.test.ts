import { describe, expect, test } from 'vitest'
import { chordResult, chordScenario, type Document, recordedChord } from '../../../support/scenarios.ts'

const keys = { 14: 'V14', 46: 'V46' }
const run = (actions: readonly Document[], config: Document = {}, more: Document = {}) =>
  chordResult(chordScenario(actions, { config: { keys, ...config }, ...more }))
const get = (key: number) => ({ do: 'get', from: 35, key })

describe('a leaving node transfers its keys', () => {
  test.each([
    ['lecture', 1],
    ['lecture', 3],
    ['paper', 3],
    ['corrected', 2],
  ])('in the %s variant with successor lists of length %i', (variant, successors) => {
    const { operations, properties } = run([{ do: 'leave', node: 15 }, { do: 'maintain', rounds: 2 }, get(14)], {
      variant,
      successors,
    })
    expect(operations).toMatchObject([{ owner: 20, value: 'V14', ok: true }])
    expect(properties.EveryKeyFound).toBe('holds')
  })

  test.each(['lecture', 'paper', 'corrected'])('to the next live node if its successor has crashed (%s)', (variant) => {
    const actions = [{ do: 'crash', node: 20 }, { do: 'leave', node: 15 }, { do: 'maintain', rounds: 3 }, get(14)]
    expect(run(actions, { variant, successors: 3 }).operations).toMatchObject([{ owner: 32, value: 'V14' }])
  })

  test('including keys that are written while it is leaving', () => {
    const actions = [
      { do: 'leave', node: 15, at_ms: 0 },
      { do: 'put', from: 8, key: 14, value: 'new', at_ms: 5 },
      { do: 'maintain', rounds: 3 },
      get(14),
    ]
    const { operations, node } = run(actions, { successors: 3 })
    expect(operations.at(-1)).toMatchObject({ owner: 20, value: 'new' })
    expect(node(15).alive).toBe(false)
  })

  test('to the next node if its successor leaves at the same time', () => {
    const actions = [
      { do: 'leave', node: 15, at_ms: 0 },
      { do: 'leave', node: 20, at_ms: 1 },
      { do: 'maintain', rounds: 3 },
      get(14),
    ]
    expect(run(actions, { successors: 3 }).operations).toMatchObject([{ owner: 32, value: 'V14' }])
  })
})

describe('a key that no live node stores', () => {
  test('violates EveryKeyFound', () => {
    const { properties } = run(
      [
        { do: 'crash', node: 15 },
        { do: 'maintain', rounds: 3 },
      ],
      { successors: 2 },
    )
    expect(properties).toMatchObject({ Ideal: 'holds', EveryKeyFound: 'violated' })
  })

  test('is found again when its node recovers', () => {
    const actions = [
      { do: 'crash', node: 15 },
      { do: 'recover', node: 15 },
      { do: 'maintain', rounds: 3 },
    ]
    expect(run(actions, { successors: 2 }).properties.EveryKeyFound).toBe('holds')
  })
})

describe('the ring of the 2003 paper survives one crash', () => {
  const paper = { variant: 'paper', successors: 2 }

  test('with manual maintenance', () => {
    const { properties } = run(
      [
        { do: 'crash', node: 15 },
        { do: 'maintain', rounds: 4 },
      ],
      paper,
    )
    expect(properties).toMatchObject({ AtLeastOneRing: 'holds', AtMostOneRing: 'holds', Ideal: 'holds' })
  })

  test('with periodic maintenance, in any order of rounds', { tags: ['slow'] }, () => {
    const maintenance = { stabilize_ms: { min: 500, max: 1500 }, checkPredecessor_ms: 1000 }
    for (let seed = 1; seed <= 30; seed++) {
      const { properties } = run(
        [{ do: 'crash', node: 15, at_ms: 2000 }],
        { ...paper, maintenance },
        { seed, until_ms: 20_000 },
      )
      expect([seed, properties.AtLeastOneRing, properties.Ideal]).toEqual([seed, 'holds', 'holds'])
    }
  })
})

test.each(['lecture', 'paper', 'corrected'])(
  'after half of the nodes crash, maintenance makes the ring ideal again if a ring remains (%s)',
  { tags: ['slow'] },
  (variant) => {
    const config = { variant, successors: 3, routing: 'finger', keys: {} }
    let rings = 0
    for (let seed = 1; seed <= 30; seed++) {
      const half = { do: 'failPart', percent: 50, seed }
      if (run([half], config).properties.AtLeastOneRing !== 'holds') continue
      rings++
      expect([seed, run([half, { do: 'maintain', rounds: 6 }], config).properties.Ideal]).toEqual([seed, 'holds'])
    }
    expect(rings).toBeGreaterThan(10)
  },
)

test.each([
  ['lecture', 1],
  ['paper', 2],
  ['corrected', 2],
])('a put that is acknowledged during a join is not lost (%s)', (variant, successors) => {
  // Node 50 has notified node 58, but node 44 still treats node 58 as the owner of key 46.
  const actions = [
    { do: 'join', node: 50, via: 15 },
    { do: 'stabilize', node: 50 },
    { do: 'put', from: 35, key: 46, value: 'new' },
    { do: 'maintain', rounds: 3 },
    get(46),
  ]
  const { operations, node } = run(actions, { variant, successors })
  expect(operations.at(-1)).toMatchObject({ owner: 50, value: 'new', ok: true })
  expect(node(50).keys).toMatchObject({ 46: 'new' })
})

test('a lookup fails without an owner if a node on its path crashes while holding it', () => {
  // Node 42 has received the query and is waiting for node 51, which is down. Then node 42 crashes too.
  const recording = recordedChord(
    chordScenario(
      [
        { do: 'crash', node: 51 },
        { do: 'lookup', from: 8, key: 54, at_ms: 0 },
        { do: 'crash', node: 42, at_ms: 15 },
        { do: 'lookup', from: 8, key: 54 },
      ],
      {
        config: {
          nodes: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56],
          variant: 'corrected',
          routing: 'finger',
          successors: 3,
        },
      },
    ),
  )
  const { operations } = recording.frame(recording.length)
  expect(operations.map(({ returned_us }) => returned_us !== undefined)).toEqual([true, true])
  expect(operations.map(({ result }) => result)).toMatchObject([{ owner: null }, { owner: 56 }])
})

describe('a node that rejoins after a crash', () => {
  const ring = { nodes: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56] }

  test.each([
    ['successor', 12],
    ['finger', 4],
  ])('does not become its own successor, and stabilize finds the correct successor (%s routing)', (routing, rounds) => {
    const again = [
      { do: 'crash', node: 32 },
      { do: 'join', node: 32, via: 1 },
    ]
    const config = { ...ring, routing, keys: {} }
    expect(run(again, config).node(32).successor).not.toBe(32)
    const { properties, node } = run([...again, { do: 'maintain', rounds }], config)
    expect(node(32).successor).toBe(38)
    expect(properties.Ideal).toBe('holds')
  })
})

describe('many nodes crash at once (CS162 slide 30)', () => {
  const half = { do: 'failPart', percent: 50, seed: 1 }

  test('each crash is one step, and stepping skips to the last crash, which has the milestone', () => {
    const recording = recordedChord(chordScenario([half]))
    expect(recording.length).toBe(4)
    expect(recording.stopAfter(0)).toBe(4)
    expect(recording.milestones).toMatchObject([{ step: 4, id: 'failNodes(4)' }])
    expect(recording.milestones[0]?.label).toMatchInlineSnapshot(`"4 nodes crash"`)
    expect(recording.frame(4).verdicts.some(({ holds }) => !holds)).toBe(true)
  })

  test("the action's seed selects the nodes, regardless of the scenario's seed", { tags: ['slow'] }, () => {
    const dead = (seed: number, action: Document = half) =>
      chordResult(chordScenario([action], { seed })).nodes.filter(({ alive }) => !alive)
    expect(dead(7)).toEqual(dead(1))
    expect(dead(1, { ...half, seed: 2 })).not.toEqual(dead(1))
  })
})
