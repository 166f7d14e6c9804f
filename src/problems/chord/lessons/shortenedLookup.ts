// Chooses the lookup that best shows the effect of repairing the fingers after a join.
import { RandomStream } from '../../../engine/kernel/random.ts'
import { createInitialChordNodes } from '../../../protocols/chord/initialNodes.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { chordConfigOfExercise, createChordExercise } from '../chordExercise.ts'
import { clockwiseIdDistance, firstNodeAtOrAfter, type PracticeRing } from '../ring.ts'
import { chooseBest, listMiddlesOfRanges } from '../ringPositions.ts'
import { followLookup } from '../solveExercise.ts'

/** One lookup before and after the repair. Each path starts with `from` and ends with the key's owner. */
export interface RepeatedLookup {
  readonly from: DhtId
  readonly key: DhtId
  readonly stalePath: readonly DhtId[]
  readonly repairedPath: readonly DhtId[]
}

/**
 * Returns a lookup that the repair shortens. If the ring has none, it returns a lookup that keeps its length.
 *
 * @param ring the ring after the join.
 */
export function chooseShortenedLookup(ring: PracticeRing, joinedNode: DhtId): RepeatedLookup {
  const { bits, nodes, keys = [] } = ring
  const fingerRule = ring.rule ?? 'beforeKey'
  const config = chordConfigOfExercise(createChordExercise(ring, { kind: 'join', node: joinedNode }))
  const createTracer = (overrides: { readonly joinedNode?: DhtId }) => {
    const states = new Map(createInitialChordNodes({ ...config, ...overrides }, new RandomStream(1, 'workload')))
    return (from: DhtId, key: DhtId): DhtId[] => [
      from,
      ...followLookup(states, bits, { kind: 'lookup', from, key, fingerRule }).hops.map(({ to }) => to),
    ]
  }
  const [traceStale, traceRepaired] = [createTracer({ joinedNode }), createTracer({})]
  // All keys between two nodes take the same path, so these keys cover every lookup.
  const lookups = [...keys, ...listMiddlesOfRanges(ring), ...nodes].flatMap((key) =>
    nodes
      .filter((from) => from !== firstNodeAtOrAfter(ring, key))
      .map((from) => ({ from, key, stalePath: traceStale(from, key), repairedPath: traceRepaired(from, key) })),
  )
  return chooseBest(lookups, ({ from, key, stalePath, repairedPath }) => {
    const savedHops = stalePath.length - repairedPath.length
    const startsWithRepairedFinger = repairedPath[1] === joinedNode && stalePath[1] !== joinedNode
    return [
      Math.sign(savedHops),
      startsWithRepairedFinger,
      keys.includes(key),
      !nodes.includes(key),
      savedHops,
      savedHops > 0 ? -repairedPath.length : repairedPath.length,
      clockwiseIdDistance(from, key, 2 ** bits),
    ]
  })
}
