import { createArray, inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../dht/identifiers.ts'
import { countIdsInRange, type IdRange, isInIdRange, listIdsInRange, sampleIdsInRange } from '../idRanges.ts'
import type { OverlayAlgorithm } from '../overlay.ts'
import { createEmptyOverlayNodeState, EMPTY_LIST } from '../peer.ts'
import type { OverlaySettings } from '../settings.ts'
import {
  countBucketsWithoutSizeLimit,
  getBucketRange,
  getKademliaNextHop,
  heightOfSmallestSubtreeWithKNodes,
  type KademliaNodeState,
  selectClosestByXorDistance,
  xorDistance,
} from './buckets.ts'
import { kademliaPseudocode } from './listing.ts'
import { startKademliaLookup } from './lookup.ts'
import { startKademliaJoin, startKademliaRepair } from './maintenance.ts'
import { handleKademliaMessage, handleKademliaTimeout } from './node.ts'

/** Kademlia (Maymounkov and Mazières 2002): a key belongs to the k nodes with the smallest XOR distance to it. */
export const kademliaOverlayAlgorithm: OverlayAlgorithm<KademliaNodeState> = {
  title: 'Kademlia',
  listing: kademliaPseudocode,
  properties: ['BucketsInRange', 'BucketsCover', 'NearestSubtreeKnown'],
  router: { nextHop: getKademliaNextHop, waits: true, remembersDead: true },
  readsAnyReplica: true,
  parameters: ({ k, alpha }) => ({ k: `k = ${k}`, alpha: `α = ${alpha}` }),
  initialState: (rules) => ({
    ...createEmptyOverlayNodeState(rules),
    buckets: Object.freeze(createArray(rules.bits, () => EMPTY_LIST)),
    spares: Object.freeze({}),
  }),
  computeTables(ids, rules, random) {
    const sorted = sortIdsAscending(ids)
    return (id) => {
      const subtree = nearestSubtreeOf(id, sorted, rules)
      const bucketAt = (i: number) => subtree[i] ?? sampleIdsInRange(sorted, getBucketRange(id, i), rules.k, random)
      return { buckets: Object.freeze(inclusiveIntegerRange(0, rules.bits - 1).map(bucketAt)) }
    }
  },
  startTask(n, task, ctx) {
    ctx.note?.({ kind: 'kademliaOperationStarted', task })
    startKademliaLookup(n, task, undefined, ctx)
  },
  join: startKademliaJoin,
  repair: startKademliaRepair,
  receive: handleKademliaMessage,
  onTimeout: handleKademliaTimeout,
  contacts: (n) => n.buckets.flat(),
  tables: ({ buckets }) => ({ buckets }),
  groundTruth(members, rules) {
    const { k, bits } = rules
    const sorted = sortIdsAscending(members.keys())
    return {
      ownerOf(key) {
        if (sorted.length === 0) return undefined
        // Build the closest node's ID from the highest bit down. At each position, keep the key's bit if some node has
        // the resulting prefix, and flip it otherwise.
        let nearest = key
        for (let size = 2 ** (bits - 1); size >= 1; size /= 2) {
          if (countIdsInRange(sorted, { low: nearest - (nearest % size), size }) === 0)
            nearest = xorDistance(nearest, size)
        }
        return nearest
      },
      holdersOf(key) {
        let range: IdRange = { low: key, size: 1 }
        for (let size = 2; countIdsInRange(sorted, range) < Math.min(k, sorted.length); size *= 2)
          range = { low: key - (key % size), size }
        return selectClosestByXorDistance(listIdsInRange(sorted, range), key, k)
      },
      violationsAt: (n, self) => [
        hasContactInWrongBucket(n, self) && 'BucketsInRange',
        n.buckets.some(
          (bucket, i) => !bucket.some((id) => members.has(id)) && countIdsInRange(sorted, getBucketRange(self, i)) > 0,
        ) && 'BucketsCover',
        nearestSubtreeOf(self, sorted, rules).some((ids, i) => ids.some((id) => !n.buckets[i]?.includes(id))) &&
          'NearestSubtreeKnown',
      ],
    }
  },
}

/** Whether a node has a contact outside the ID range of its bucket, or a bucket with more contacts than allowed. */
export function hasContactInWrongBucket(n: KademliaNodeState, self: DhtId): boolean {
  return n.buckets.some((bucket, i) => {
    if (bucket.length === 0) return false
    const range = getBucketRange(self, i)
    const isOverfull = bucket.length > n.rules.k && i >= countBucketsWithoutSizeLimit(n)
    return isOverfull || bucket.some((id) => !isInIdRange(id, range))
  })
}

/**
 * Returns the other nodes in the smallest subtree around `self` that has at least k nodes. Entry i lists the nodes that
 * belong in bucket i.
 */
function nearestSubtreeOf(self: DhtId, sorted: readonly DhtId[], rules: OverlaySettings): DhtId[][] {
  const height = heightOfSmallestSubtreeWithKNodes(rules, (i) => countIdsInRange(sorted, getBucketRange(self, i)))
  return createArray(height, (i) => listIdsInRange(sorted, getBucketRange(self, i)))
}
