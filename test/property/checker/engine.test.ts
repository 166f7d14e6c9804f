/** @module-tag slow */
import { expect, test } from 'vitest'
import { randomAutomata } from './automata.ts'
import { compareSearches } from './compareSearches.ts'

const SEEDS = Array.from({ length: 60 }, (_, i) => i + 1)
const FAULTS = [{}, { losses: 1 }, { duplicates: 1 }, { crashes: 1 }, { timeouts: 1 }, { losses: 1, crashes: 1 }]
const CASES = ['Safe', 'Live'].flatMap((property) => FAULTS.map((bounds) => [property, bounds]))

/** Lists the nodes' values. The values of B and C are sorted, because these nodes may be symmetric. */
const describeTerminalState = (world) => {
  const [a, b, c, ...rest] = world.addresses.map((node) => `${world.status(node)} ${world.state(node).value}`)
  return [a, ...[b, c].sort((x, y) => x.localeCompare(y)), ...rest].join()
}

function compareAll(property, bounds, optionsOf) {
  const results = SEEDS.map((seed) => {
    const { protocol, scenario } = randomAutomata(seed, optionsOf(seed))
    const options = { property, bounds: { ...bounds, states: 5000 }, describeTerminalState }
    return compareSearches(protocol, scenario, options)
  })
  const [holding, violated] = ['holds', 'violated'].map((outcome) =>
    results.filter(({ plain }) => plain.outcome === outcome),
  )
  expect(Math.min(holding.length, violated.length)).toBeGreaterThanOrEqual(5)
  return { holding, violated }
}

test.each(CASES)('ample sets keep the verdict of %s with %o', { tags: ['slow'] }, (property, bounds) => {
  const optionsOf = (seed) => ({ hasAmpleSets: true, isSymmetric: seed % 3 === 0 })
  const { holding, violated } = compareAll(property, bounds, optionsOf)
  const total = (search) => holding.reduce((sum, results) => sum + results[search].states, 0)
  expect(total('reduced')).toBeLessThan(total('plain'))
  for (const { plain, reduced } of violated) expect(reduced.depth).toBe(plain.depth)
})

test.each(CASES)('sleep sets keep the whole result of %s with %o', { tags: ['slow'] }, (property, bounds) => {
  const { holding, violated } = compareAll(property, bounds, () => ({ hasAmpleSets: false }))
  for (const { plain, reduced } of [...holding, ...violated]) expect(reduced).toEqual(plain)
})
