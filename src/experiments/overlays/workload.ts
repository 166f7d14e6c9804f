import { RandomStream } from '../../engine/kernel/random.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { hashNameToId } from '../../protocols/dht/naming.ts'
import type { OverlayConfig } from '../../protocols/overlays/config.ts'
import { getOverlayJoinOrder } from '../../protocols/overlays/population.ts'

/** The input that all five DHTs share, and the settings for each of them. */
export interface Workload
  extends Pick<OverlayConfig, 'bits' | 'dimensions' | 'digitBits' | 'leaves' | 'backups' | 'k' | 'alpha'> {
  readonly nodes: number
  readonly placement: 'hash' | 'random' | 'even'
  readonly tables: 'computed' | 'joined'
  /** Chord: r, the length of a successor list. */
  readonly successors: number
  readonly seed: number
}

export interface Lookup {
  readonly from: DhtId
  readonly key: DhtId
}

/** Returns the node IDs in join order. They are the same as in a scenario with that many nodes. */
export const nodesOf = ({ nodes: count, placement, bits, seed }: Workload): readonly DhtId[] =>
  getOverlayJoinOrder({ nodes: { count, placement }, bits }, new RandomStream(seed, 'workload'))

/** Generates lookups for hashed key names. Each lookup starts at a random node in `live`. */
export function lookupsOf({ bits, seed }: Workload, live: readonly DhtId[], count: number): Lookup[] {
  // Use a different random stream from those that chose the nodes, their tables and the failures.
  const dice = new RandomStream(seed + 1, 'workload')
  return Array.from({ length: count }, (_, i) => ({
    from: live[dice.below(live.length)] as DhtId,
    key: hashNameToId(`key ${seed}.${i}`, bits),
  }))
}
