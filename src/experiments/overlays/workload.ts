import { range } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { hashNameToId } from '../../protocols/dht/nameHashing.ts'
import type { OverlayConfig } from '../../protocols/overlays/config.ts'
import { initialOverlayIdsInJoinOrder } from '../../protocols/overlays/population.ts'

/**
 * The settings for comparing five DHTs: the nodes that they all use, and the parameters that are specific to each DHT.
 */
export interface DhtComparisonSettings
  extends Pick<OverlayConfig, 'bits' | 'dimensions' | 'digitBits' | 'leaves' | 'backups' | 'k' | 'alpha'> {
  readonly nodes: number
  readonly placement: 'hash' | 'random' | 'even'
  readonly tables: 'computed' | 'joined'
  /** Chord: r, the length of a successor list. */
  readonly successors: number
  readonly seed: number
}

export interface DhtLookupRequest {
  readonly from: DhtId
  readonly key: DhtId
}

/** Returns the node IDs in join order. They are the same as in a scenario with that many nodes. */
export const generateDhtNodeIds = ({ nodes: count, placement, bits, seed }: DhtComparisonSettings): readonly DhtId[] =>
  initialOverlayIdsInJoinOrder({ nodes: { count, placement }, bits }, new RandomStream(seed, 'workload'))

/** Generates lookups for hashed key names. Each lookup starts at a random node in `live`. */
export function generateLookupRequests(
  { bits, seed }: DhtComparisonSettings,
  live: readonly DhtId[],
  count: number,
): DhtLookupRequest[] {
  // Use `seed + 1`, so that the lookups are independent of the random numbers that chose the nodes, their tables and
  // the failures.
  const random = new RandomStream(seed + 1, 'workload')
  return range(count).map((i) => ({
    from: live[random.below(live.length)] as DhtId,
    key: hashNameToId(`key ${seed}.${i}`, bits),
  }))
}
