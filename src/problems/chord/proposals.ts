// Proposes the join and the lookup that show the most on a ring, for lessons and problems.
import { type DhtId, inHalfOpenInterval } from '../../protocols/dht/identifiers.ts'
import { formatKeyId, formatNodeId } from '../../protocols/dht/notation.ts'
import type { ProblemFieldTexts } from '../definition.ts'
import { createChordExercise } from './chordExercise.ts'
import { firstNodeAtOrAfter, lastNodeBefore, type PracticeRing } from './ring.ts'
import { chooseBest, listMiddlesOfRanges, sizeOfRangeAround } from './ringPositions.ts'
import { buildStableRing, followLookup } from './solveExercise.ts'

/** With this many hops, two nodes choose a finger before the last hop reaches the owner. */
const INSTRUCTIVE_HOPS = 3

export function proposeJoin(ring: PracticeRing): ProblemFieldTexts {
  const { bits, nodes, keys = [] } = ring
  const afterKeys = keys.map((key) => (key + 1) % 2 ** bits)
  // The best join takes over some keys, and leaves the others with the successor.
  const node = chooseBest([...listMiddlesOfRanges(ring), ...afterKeys], (id) => [
    !nodes.includes(id),
    keys.some((key) => inHalfOpenInterval(key, lastNodeBefore(ring, id), id)),
    !keys.includes(id),
    keys.some((key) => inHalfOpenInterval(key, id, firstNodeAtOrAfter(ring, id))),
    sizeOfRangeAround(ring, id),
  ])
  return { joins: formatNodeId(node, ring.notation) }
}

export function countHopsAlongSuccessors(ring: PracticeRing, from: DhtId, key: DhtId): number {
  const { nodes } = ring
  return (nodes.indexOf(firstNodeAtOrAfter(ring, key)) - nodes.indexOf(from) + nodes.length) % nodes.length
}

export function proposeLookup(ring: PracticeRing): ProblemFieldTexts {
  const { bits, nodes, keys = [], notation } = ring
  const fingerRule = ring.rule === 'atMostKey' ? ring.rule : 'beforeKey'
  const lookups = [...keys, ...listMiddlesOfRanges(ring)].flatMap((key) =>
    nodes.map((from) => ({ kind: 'lookup', from, key, fingerRule }) as const),
  )
  const states = buildStableRing(createChordExercise(ring, lookups[0] as (typeof lookups)[number]))
  const { from, key } = chooseBest(lookups, (lookup) => {
    const hops = followLookup(states, bits, lookup).hops.length
    const saved = countHopsAlongSuccessors(ring, lookup.from, lookup.key) - hops
    return [saved > 0, keys.includes(lookup.key), Math.min(hops, INSTRUCTIVE_HOPS), saved]
  })
  return { from: formatNodeId(from, notation), key: formatKeyId(key, notation) }
}
