import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { ScenarioAction } from '../../src/engine/scenario/scenario.ts'
import { chordResult, chordScenario } from '../support/scenarios.ts'

const NODES = [4, 15, 32, 44]
const node = fc.constantFrom(...NODES)
const event: fc.Arbitrary<readonly ScenarioAction[]> = fc.oneof(
  node.map((id) => [{ do: 'crash', node: id }]),
  fc.constant([{ do: 'failPart', percent: 50, seed: 2 }]),
  fc.constant([{ do: 'leave', node: 20 }]),
  fc.constant([{ do: 'join', node: 50, via: 8 }]),
  fc.nat({ max: 12 }).map((step) => [{ do: 'drop', message: step + 1, at_step: step }]),
  node.map((key) => [{ do: 'lookup', from: 8, key }]),
  node.map((key) => [{ do: 'put', from: 8, key, value: 'V' }]),
  fc.constant([
    {
      do: 'partition',
      groups: [
        [4, 8, 15],
        [20, 32, 44],
      ],
    },
    { do: 'stabilize', node: 'all' },
    { do: 'heal' },
  ]),
)
const config = fc.constantFrom(
  { variant: 'lecture', successors: 1 },
  { variant: 'lecture', successors: 3 },
  { variant: 'paper', successors: 3 },
  { variant: 'corrected', successors: 3 },
)

const longLists = fc.record({
  variant: fc.constantFrom('lecture', 'paper', 'corrected'),
  successors: fc.constantFrom(6, 9),
})

test('Chord: the remedy for a large ring, which is offered without a trial run, makes the ring ideal', {
  tags: ['slow'],
}, async () => {
  const fault = fc.oneof(
    fc.constantFrom({ do: 'crash', node: 100 }, { do: 'join', node: 101, via: 1000 }),
    fc.record({
      do: fc.constant('failPart'),
      percent: fc.constantFrom(5, 40),
      seed: fc.integer({ min: 1, max: 50 }),
    }),
  )
  await fc.assert(
    fc.property(fc.oneof(config, longLists), fault, (given, action) => {
      const nodes = Array.from({ length: 70 }, (_, i) => 50 * i)
      const resultOf = (actions) => chordResult(chordScenario(actions, { config: { bits: 12, nodes, ...given } }))
      const { stuck } = resultOf([action])
      const remedy = stuck[0]?.remedy ?? []
      // Without successor lists, the ring cannot repair a crash, but recovering the nodes is still a remedy.
      expect(stuck.length > 0 && remedy.length > 0).toBe(true)
      expect(resultOf([action, ...remedy]).properties.Ideal).toBe('holds')
    }),
    { numRuns: 40, seed: 7 },
  )
})

test.each([
  [1, [{ do: 'recover' }, { do: 'join' }, { do: 'maintain' }]],
  [2, [{ do: 'maintain' }, { do: 'join' }, { do: 'maintain' }]],
])(
  'Chord, paper variant, successor lists of %i: a join in front of a failed node is reported as stuck, and the remedy completes it',
  (successors, remedy) => {
    const actions = [
      { do: 'crash', node: 40 },
      { do: 'join', node: 30, via: 1 },
    ]
    const resultOf = (all) =>
      chordResult(chordScenario(all, { config: { nodes: [1, 20, 40], variant: 'paper', successors } }))
    const [first] = resultOf(actions).stuck
    expect(new Set(first.says.match(/\d+/g))).toEqual(new Set(['30', '20', '40']))
    expect(first.says).toMatchSnapshot()
    expect(first.remedy).toMatchObject(remedy)
    expect(resultOf([...actions, ...first.remedy]).properties.Ideal).toBe('holds')
  },
)

test('Chord: every broken run reports why it is stuck, and the remedies repair it within a few rounds', {
  tags: ['slow'],
}, async () => {
  let brokenRuns = 0
  await fc.assert(
    fc.property(
      config,
      fc.uniqueArray(event, { minLength: 1, maxLength: 3, selector: (one) => JSON.stringify(one) }),
      (given, events) => {
        let actions = events.flat()
        for (let round = 0; round < 4; round++) {
          const { properties, stuck } = chordResult(
            chordScenario(actions, { config: { nodes: [8, 20, ...NODES], ...given } }),
          )
          if (round === 0 && properties.Ideal === 'violated') {
            brokenRuns++
            expect(stuck).not.toEqual([])
          }
          const remedy = stuck.findLast((item) => item.remedy.length > 0)?.remedy
          if (remedy === undefined) {
            expect(properties.Ideal).not.toBe('violated')
            return
          }
          actions = [...actions, ...remedy]
        }
        throw new Error('the remedies do not end')
      },
    ),
    { numRuns: 40, seed: 7 },
  )
  expect(brokenRuns).toBeGreaterThan(10)
})
