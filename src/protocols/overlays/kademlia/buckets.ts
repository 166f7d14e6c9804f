import { withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { IdRange } from '../idRanges.ts'
import { EMPTY_LIST, type OverlayKeyOperation, type OverlayNodeState } from '../peer.ts'
import { isOverlayCodeLineEnabled, type OverlaySettings } from '../settings.ts'

export interface KademliaNodeState extends OverlayNodeState {
  /**
   * Bucket i holds the contacts at an XOR distance from 2^i up to, but excluding, 2^(i+1), least recently seen first.
   * It holds at most k contacts, unless it is in the nearest subtree (see `heightOfSmallestSubtreeWithKNodes`).
   */
  buckets: readonly (readonly DhtId[])[]
  /** The replacement cache: for each bucket, the most recent contact that did not fit. */
  spares: Readonly<Record<number, DhtId>>
  underWay?: readonly KademliaLookup[]
  /** The lookups that the current join or repair still has to run. */
  upkeep?: readonly KademliaMaintenanceTask[]
}

/** A lookup that a node runs to maintain the overlay. */
export type KademliaMaintenanceTask =
  | { readonly do: 'findSelf' }
  | { readonly do: 'refresh'; readonly range: IdRange }
  | { readonly do: 'republish'; readonly key: DhtId }

/** The state of an iterative lookup, kept by the node that started it. */
export interface KademliaLookup {
  readonly number: number
  readonly errand: OverlayKeyOperation
  readonly chore?: KademliaMaintenanceTask
  /** All nodes discovered so far, closest to the key first. */
  readonly candidates: readonly KademliaCandidate[]
  /** The nodes that have stored the value. Set once the closest nodes are found and the value has been sent to them. */
  readonly stored?: readonly DhtId[]
}

export interface KademliaCandidate {
  readonly id: DhtId
  /**
   * The node that first reported this candidate. It is the searching node itself if the candidate came from that node's
   * own buckets.
   */
  readonly via: DhtId
  readonly status: 'heard' | 'asked' | 'answered' | 'silent'
}

export const xorDistance = (a: DhtId, b: DhtId): number => (a ^ b) >>> 0

/**
 * Returns the bucket of node `self` in which node `other` belongs: the position of the highest bit in which their IDs
 * differ.
 */
export const getBucketIndex = (self: DhtId, other: DhtId): number => 31 - Math.clz32(self ^ other)

/** Returns the range of IDs that a node's bucket i covers. */
export function getBucketRange(self: DhtId, i: number): IdRange {
  const size = 2 ** i
  return { low: xorDistance(self - (self % size), size), size }
}

/**
 * Returns the height h of a node's nearest subtree, which consists of the node and its buckets 0 to h - 1. The nearest
 * subtree is the smallest subtree of the ID tree that contains the node and has at least k nodes.
 *
 * @param sizeOf Returns the number of nodes in bucket i.
 */
export function heightOfSmallestSubtreeWithKNodes({ k, bits }: OverlaySettings, sizeOf: (i: number) => number): number {
  let height = 0
  for (let nodes = 1; nodes < k && height < bits; height++) nodes += sizeOf(height)
  return height
}

/**
 * Returns how many of the lowest buckets may hold more than k contacts.
 *
 * A node must know every node in the smallest subtree around it that has at least k nodes (Kademlia paper, section
 * 2.4). In the paper, the buckets of this subtree are split when they are full. This implementation lets them grow
 * beyond k instead, so the node knows the same contacts.
 */
export function countBucketsWithoutSizeLimit({ buckets, rules }: KademliaNodeState): number {
  return heightOfSmallestSubtreeWithKNodes(rules, (i) => (buckets[i] as readonly DhtId[]).length)
}

export const selectClosestByXorDistance = (ids: readonly DhtId[], key: DhtId, count: number): DhtId[] =>
  ids.toSorted((a, b) => xorDistance(a, key) - xorDistance(b, key)).slice(0, count)

/** Returns the k contacts closest to a key, closest first. */
export function findClosestContacts(
  { buckets, rules }: KademliaNodeState,
  self: DhtId,
  key: DhtId,
  except: readonly DhtId[] = EMPTY_LIST,
): DhtId[] {
  const found: DhtId[] = []
  const take = (i: number, differs: number) => {
    if (found.length >= rules.k || (((self ^ key) >>> i) & 1) !== differs) return
    for (const id of buckets[i] ?? EMPTY_LIST) if (!except.includes(id)) found.push(id)
  }
  // Visit the buckets from closest to farthest from the key. First come the buckets i where the key and this node's ID
  // differ in bit i, highest first. The other buckets follow, lowest first.
  for (let i = rules.bits - 1; i >= 0; i--) take(i, 1)
  for (let i = 0; i < rules.bits; i++) take(i, 0)
  return selectClosestByXorDistance(found, key, rules.k)
}

/**
 * Returns the next hop of a simplified lookup that queries one node at a time and follows the closest contact in each
 * reply.
 */
export function getKademliaNextHop(n: KademliaNodeState, self: DhtId, key: DhtId, dead: readonly DhtId[]): DhtNextHop {
  const [next = self] = findClosestContacts(n, self, key, dead)
  return xorDistance(next, key) < xorDistance(self, key) ? { next, owner: false } : { next: self, owner: true }
}

const mayGrow = (n: KademliaNodeState, i: number): boolean =>
  i < countBucketsWithoutSizeLimit(n) && isOverlayCodeLineEnabled(n.rules, 'seen.relax')

/**
 * Updates the buckets when a message arrives from `other`. Old contacts stay as long as they respond, so a new contact
 * for a full bucket goes into the replacement cache (Maymounkov and Mazières 2002, sections 2.2 and 4.1). Returns
 * whether the contact was added to the bucket.
 */
export function recordKademliaContact(n: KademliaNodeState, self: DhtId, other: DhtId): boolean {
  const i = getBucketIndex(self, other)
  const bucket = n.buckets[i] as readonly DhtId[]
  const isKnown = bucket.includes(other)
  if (!isKnown && bucket.length >= n.rules.k && !mayGrow(n, i)) {
    n.spares = Object.freeze({ ...n.spares, [i]: other })
    return false
  }
  if (bucket.at(-1) !== other) n.buckets = Object.freeze(n.buckets.with(i, [...withoutItem(bucket, other), other]))
  if (!isKnown) trimBuckets(n)
  return !isKnown
}

/**
 * Cuts buckets back to k contacts where needed. Only the buckets nearest to this node may exceed k, and a new contact
 * can reduce the number of such buckets (see `countBucketsWithoutSizeLimit`).
 */
function trimBuckets(n: KademliaNodeState): void {
  const { k } = n.rules
  const relaxed = countBucketsWithoutSizeLimit(n)
  const isOverfull = (bucket: readonly DhtId[], i: number) => i >= relaxed && bucket.length > k
  if (n.buckets.some(isOverfull))
    n.buckets = Object.freeze(n.buckets.map((bucket, i) => (isOverfull(bucket, i) ? bucket.slice(0, k) : bucket)))
}

/**
 * Removes an unresponsive contact and replaces it with the bucket's entry in the replacement cache, if there is one.
 */
export function evictKademliaContact(n: KademliaNodeState, self: DhtId, deadContact: DhtId): void {
  const i = getBucketIndex(self, deadContact)
  const { [i]: spare, ...others } = n.spares
  n.buckets = Object.freeze(n.buckets.with(i, withoutItem(n.buckets[i] as readonly DhtId[], deadContact)))
  n.spares = Object.freeze(others)
  if (spare !== undefined) recordKademliaContact(n, self, spare)
}
