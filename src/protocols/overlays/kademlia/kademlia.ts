import { callSegment, say } from '../../../engine/kernel/role.ts'
import { ascending, type Id } from '../../dht/identifiers.ts'
import { errandLabel } from '../messages.ts'
import type { Overlay } from '../overlay.ts'
import { NONE, newPeer } from '../peer.ts'
import { countIn, drawnFrom, type IdRange, isIn, nodesIn } from '../ranges.ts'
import type { Rules } from '../rules.ts'
import { me } from '../words.ts'
import {
  bucketRange,
  type KademliaState,
  kademliaHop,
  nearestOf,
  nearestSubtreeHeight,
  relaxedBucketCount,
  xor,
} from './buckets.ts'
import { kademliaListing } from './listing.ts'
import { kademliaReceives, kademliaTimedOut } from './node.ts'
import { beginSearch } from './search.ts'
import { kademliaJoins, kademliaRepairs } from './upkeep.ts'

/** Kademlia (Maymounkov and Mazières 2002): a key belongs to the k nodes with the smallest XOR distance to it. */
export const kademlia: Overlay<KademliaState> = {
  title: 'Kademlia',
  listing: kademliaListing,
  properties: ['BucketsInRange', 'BucketsCover', 'NearestSubtreeKnown'],
  router: { nextHop: kademliaHop, waits: true, remembersDead: true },
  readsAnyReplica: true,
  parameters: ({ k, alpha }) => ({ k: `k = ${k}`, alpha: `α = ${alpha}` }),
  initialState: (rules) => ({
    ...newPeer(rules),
    buckets: Object.freeze(Array.from({ length: rules.bits }, () => NONE)),
    spares: Object.freeze({}),
  }),
  *computeStates(ids, rules, random) {
    const sorted = ascending(ids)
    const empty = kademlia.initialState(rules)
    for (const id of ids) {
      const subtree = nearestSubtreeOf(id, sorted, rules)
      const buckets = Object.freeze(
        empty.buckets.map((_, i) => subtree[i] ?? drawnFrom(sorted, bucketRange(id, i), rules.k, random)),
      )
      yield [id, { ...empty, isMember: true, buckets }]
    }
  },
  startTask(n, errand, ctx) {
    ctx.explain?.({ says: say`${me(ctx)} runs ${callSegment(errandLabel(errand))}` })
    beginSearch(n, errand, undefined, ctx)
  },
  join: kademliaJoins,
  repair: kademliaRepairs,
  receive: kademliaReceives,
  onTimeout: kademliaTimedOut,
  contacts: (n) => n.buckets.flat(),
  tables: ({ buckets }) => ({ buckets }),
  groundTruth(members, rules) {
    const { k, bits } = rules
    const sorted = ascending(members.keys())
    return {
      ownerOf(key) {
        if (sorted.length === 0) return undefined
        // Go from the highest bit down. Keep the key's bit, unless no node has that prefix.
        let nearest = key
        for (let size = 2 ** (bits - 1); size >= 1; size /= 2) {
          if (countIn(sorted, { low: nearest - (nearest % size), size }) === 0) nearest = xor(nearest, size)
        }
        return nearest
      },
      holdersOf(key) {
        let range: IdRange = { low: key, size: 1 }
        for (let size = 2; countIn(sorted, range) < Math.min(k, sorted.length); size *= 2)
          range = { low: key - (key % size), size }
        return nearestOf(nodesIn(sorted, range), key, k)
      },
      violationsAt: (n, self) => [
        hasBucketOutOfRange(n, self) && 'BucketsInRange',
        n.buckets.some(
          (bucket, i) => !bucket.some((id) => members.has(id)) && countIn(sorted, bucketRange(self, i)) > 0,
        ) && 'BucketsCover',
        nearestSubtreeOf(self, sorted, rules).some((ids, i) => ids.some((id) => !n.buckets[i]?.includes(id))) &&
          'NearestSubtreeKnown',
      ],
    }
  },
}

/** Whether a node violates `BucketsInRange`. */
export function hasBucketOutOfRange(n: KademliaState, self: Id): boolean {
  return n.buckets.some((bucket, i) => {
    if (bucket.length === 0) return false
    const range = bucketRange(self, i)
    const isOverfull = bucket.length > n.rules.k && i >= relaxedBucketCount(n)
    return isOverfull || bucket.some((id) => !isIn(id, range))
  })
}

/** Returns the other nodes in a node's nearest subtree, grouped by bucket. */
function nearestSubtreeOf(self: Id, sorted: readonly Id[], rules: Rules): Id[][] {
  const height = nearestSubtreeHeight(rules, (i) => countIn(sorted, bucketRange(self, i)))
  return Array.from({ length: height }, (_, i) => nodesIn(sorted, bucketRange(self, i)))
}
