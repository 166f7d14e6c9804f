import { describe, expect, test } from 'vitest'
import { chordResult, chordScenario, type Document, recordedChord } from '../../../support/scenarios.ts'

const keys = { 14: 'V14', 46: 'V46' }
const run = (actions: readonly Document[], config: Document = {}, more: Document = {}) =>
  chordResult(chordScenario(actions, { config: { keys, ...config }, ...more }))
const get = (key: number) => ({ do: 'get', from: 35, key })

describe('a node that leaves hands its keys over', () => {
  test.each([
    ['lecture', 1],
    ['lecture', 3],
    ['paper', 3],
    ['corrected', 2],
  ])('in %s with lists of %i', (variant, successors) => {
    const { operations, properties } = run([{ do: 'leave', node: 15 }, { do: 'maintain', rounds: 2 }, get(14)], {
      variant,
      successors,
    })
    expect(operations).toMatchObject([{ owner: 20, value: 'V14', ok: true }])
    expect(properties.EveryKeyFound).toBe('holds')
  })

  test.each(['lecture', 'paper', 'corrected'])('to the next node where its successor has failed (%s)', (variant) => {
    const actions = [{ do: 'fail', node: 20 }, { do: 'leave', node: 15 }, { do: 'maintain', rounds: 3 }, get(14)]
    expect(run(actions, { variant, successors: 3 }).operations).toMatchObject([{ owner: 32, value: 'V14' }])
  })

  test('also those that are put while it waits', () => {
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

  test('to the next node where its successor leaves at the same time', () => {
    const actions = [
      { do: 'leave', node: 15, at_ms: 0 },
      { do: 'leave', node: 20, at_ms: 1 },
      { do: 'maintain', rounds: 3 },
      get(14),
    ]
    expect(run(actions, { successors: 3 }).operations).toMatchObject([{ owner: 32, value: 'V14' }])
  })
})

describe('a key that nobody has any more', () => {
  test('is missed by the property', () => {
    const { properties } = run(
      [
        { do: 'fail', node: 15 },
        { do: 'maintain', rounds: 3 },
      ],
      { successors: 2 },
    )
    expect(properties).toMatchObject({ Ideal: 'holds', EveryKeyFound: 'violated' })
  })

  test('is there again with its node', () => {
    const actions = [
      { do: 'fail', node: 15 },
      { do: 'recover', node: 15 },
      { do: 'maintain', rounds: 3 },
    ]
    expect(run(actions, { successors: 2 }).properties.EveryKeyFound).toBe('holds')
  })
})

describe('one failure does not lose the ring of the 2003 paper', () => {
  const paper = { variant: 'paper', successors: 2 }

  test('with maintenance by hand', () => {
    const { properties } = run(
      [
        { do: 'fail', node: 15 },
        { do: 'maintain', rounds: 4 },
      ],
      paper,
    )
    expect(properties).toMatchObject({ AtLeastOneRing: 'holds', AtMostOneRing: 'holds', Ideal: 'holds' })
  })

  test('with periodic maintenance, whatever the order of its rounds', { tags: ['slow'] }, () => {
    const maintenance = { stabilize_ms: { min: 500, max: 1500 }, checkPredecessor_ms: 1000 }
    for (let seed = 1; seed <= 30; seed++) {
      const { properties } = run(
        [{ do: 'fail', node: 15, at_ms: 2000 }],
        { ...paper, maintenance },
        { seed, until_ms: 20_000 },
      )
      expect([seed, properties.AtLeastOneRing, properties.Ideal]).toEqual([seed, 'holds', 'holds'])
    }
  })
})

test.each(['lecture', 'paper', 'corrected'])(
  'whatever half of a ring is left, maintenance makes it ideal again, as long as it is one (%s)',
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
])('a put that is acknowledged while a node joins is there afterwards (%s)', (variant, successors) => {
  // 50 has told 58 of itself, but 44 still takes 58 for the owner of 46.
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

test('a lookup that is lost with a node on its way returns without an answer', () => {
  // 42 has taken the query over and waits for 51, which is down, when it crashes itself.
  const recording = recordedChord(
    chordScenario(
      [
        { do: 'fail', node: 51 },
        { do: 'lookup', from: 8, key: 54, at_ms: 0 },
        { do: 'fail', node: 42, at_ms: 15 },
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

describe('a node that has crashed and joins again', () => {
  const ring = { nodes: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56] }

  test.each([
    ['successor', 12],
    ['finger', 4],
  ])('gets another node for its successor, and stabilize finds the right one (by %s)', (routing, rounds) => {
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

describe('a part of the ring fails at once (CS162 slide 30)', () => {
  const half = { do: 'failPart', percent: 50, seed: 1 }

  test('one step a node, of which the last one tells; stepping passes over the others', () => {
    const recording = recordedChord(chordScenario([half]))
    expect(recording.length).toBe(4)
    expect(recording.stopAfter(0)).toBe(4)
    expect(recording.milestones).toMatchObject([{ step: 4, id: 'failNodes(4)' }])
    expect(recording.milestones[0]?.label).toMatchInlineSnapshot(`"4 nodes crash"`)
    expect(recording.frame(4).verdicts.some(({ holds }) => !holds)).toBe(true)
  })

  test('the seed of the action draws the nodes, whatever the scenario’s own is', () => {
    const dead = (seed: number, action: Document = half) =>
      chordResult(chordScenario([action], { seed })).nodes.filter(({ alive }) => !alive)
    expect(dead(7)).toEqual(dead(1))
    expect(dead(1, { ...half, seed: 2 })).not.toEqual(dead(1))
  })
})
