/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { narratedChordProtocol } from '../../../src/narration/chord/protocol.ts'
import { chordScenario } from '../../support/scenarios.ts'
import { compareSearches } from './compareSearches.ts'
import { collectQuiescentViews } from './quiescentViews.ts'

const JOIN = { do: 'join', node: 5, via: 1 }
const STABILIZE = { do: 'stabilize', node: 5 }
const CRASH = { do: 'crash', node: 3 }

const smallRing = (actions, config = {}, more = {}) =>
  chordScenario(actions, { config: { bits: 3, nodes: [1, 3], keys: { 2: 'a', 4: 'b' }, ...config }, ...more })

/** Returns the pointers and keys of the live nodes, and the verdicts of all invariants. */
const viewOf = (world) => [
  world.addresses.map((id) => {
    const { successor, predecessor, backups, fingers, keys } = world.state(id)
    return world.status(id) === 'up' ? [id, successor, predecessor, backups, fingers, keys] : id
  }),
  narratedChordProtocol.suite.check(world),
]

describe('the reduced search of Chord', { tags: ['slow'] }, () => {
  test.each([
    ['a crash', [JOIN, STABILIZE, CRASH]],
    ['a recovery', [JOIN, CRASH, { do: 'recover', node: 3 }]],
    ['a second join of a crashed node', [CRASH, { do: 'join', node: 3, via: 1 }]],
    ['a departure that waits for stabilize', [JOIN, STABILIZE, { do: 'leave', node: 5 }]],
  ])('reaches the same rings as the plain search with %s', (_, actions) => {
    const scenario = smallRing(actions, { routing: 'finger' })
    const [plain, reduced] = [true, false].map((isPlain) =>
      collectQuiescentViews(narratedChordProtocol, scenario, { property: 'FingersCorrect', isPlain }, viewOf),
    )
    expect(plain?.length).toBeGreaterThan(2)
    expect(reduced).toEqual(plain)
  })

  test('gives the verdicts of the plain search in random scenarios', async () => {
    const outcomes = new Set()
    const actionLists = fc
      .subarray([JOIN, STABILIZE, { do: 'stabilize', node: 1 }, CRASH])
      .filter((actions) => actions.includes(JOIN) || !actions.includes(STABILIZE))
    const configs = fc
      .record({
        variant: fc.constantFrom('lecture', 'paper', 'corrected'),
        successors: fc.constantFrom(1, 2),
        routing: fc.constant('finger'),
      })
      .filter(({ variant, successors }) => variant !== 'corrected' || successors > 1)
    const variants = fc.constantFrom({}, { without: ['stabilize.notify'] })
    const properties = fc.constantFrom(...narratedChordProtocol.suite.properties.map(({ name }) => name))
    await fc.assert(
      fc.property(
        actionLists,
        configs,
        variants,
        properties,
        fc.nat(1),
        (actions, config, variant, property, crashes) => {
          const options = { property, bounds: { crashes, states: 3000 } }
          outcomes.add(
            compareSearches(narratedChordProtocol, smallRing(actions, config, variant), options).plain.outcome,
          )
        },
      ),
      { numRuns: 60, seed: 36 },
    )
    expect([...outcomes]).toEqual(expect.arrayContaining(['holds', 'violated']))
  })
})
