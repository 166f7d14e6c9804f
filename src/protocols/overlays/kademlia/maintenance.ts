import { createArray, distinctItems } from '../../../engine/text/collections.ts'
import { createContextWithoutNarration } from '../../dht/forwardingContext.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { OverlayContext } from '../facts.ts'
import { isInIdRange } from '../idRanges.ts'
import {
  EMPTY_LIST,
  getKeysStoredOnOverlayNode,
  hasPendingRequestFor,
  type OverlayKeyOperation,
  startOverlayRequestTimeout,
} from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import {
  countBucketsWithoutSizeLimit,
  getBucketIndex,
  getBucketRange,
  type KademliaLookup,
  type KademliaMaintenanceTask,
  type KademliaNodeState,
  recordKademliaContact,
} from './buckets.ts'
import { startKademliaLookup } from './lookup.ts'

export function startKademliaJoin(n: KademliaNodeState, via: DhtId, ctx: OverlayContext): void {
  recordKademliaContact(n, ctx.self, via)
  ctx.note?.({ kind: 'kademliaJoinStarted', via })
  n.upkeep = Object.freeze([{ do: 'findSelf' }])
  runKademliaMaintenance(n, ctx)
}

export function startKademliaRepair(n: KademliaNodeState, extraContacts: readonly DhtId[], ctx: OverlayContext): void {
  const contacts = distinctItems([...n.buckets.flat(), ...extraContacts])
  n.upkeep = Object.freeze([
    { do: 'findSelf' },
    ...getKeysStoredOnOverlayNode(n).map((key): KademliaMaintenanceTask => ({ do: 'republish', key })),
  ])
  pingKademliaContacts(n, contacts, ctx)
  runKademliaMaintenance(n, ctx)
}

export function pingKademliaContacts(n: KademliaNodeState, ids: readonly DhtId[], ctx: OverlayContext): void {
  for (const id of ids)
    ctx.send(id, { kind: 'ping', request: startOverlayRequestTimeout(n, id, { for: 'probe' }, ctx) })
  if (ids.length > 0) ctx.note?.({ kind: 'pingsSent', to: ids })
}

/**
 * If a maintenance lookup has just finished, starts the next maintenance task. `lookup` is undefined if no lookup has
 * finished.
 */
export function continueMaintenanceAfterLookup(
  n: KademliaNodeState,
  lookup: KademliaLookup | undefined,
  ctx: OverlayContext,
): void {
  if (lookup?.chore === undefined) return
  n.upkeep = Object.freeze([...getFollowUpTasks(n, lookup, ctx.self), ...(n.upkeep ?? EMPTY_LIST)])
  runKademliaMaintenance(n, ctx)
}

/** Runs the maintenance lookups one at a time, after all pings have been answered or have timed out. */
export function runKademliaMaintenance(n: KademliaNodeState, ctx: OverlayContext): void {
  if (hasPendingRequestFor(n, 'probe')) return
  const [chore, ...later] = n.upkeep ?? EMPTY_LIST
  if (chore === undefined || n.buckets.every((bucket) => bucket.length === 0)) {
    delete n.upkeep
    return
  }
  n.upkeep = Object.freeze(later)
  const task = createLookupTask(n, chore, ctx)
  continueMaintenanceAfterLookup(
    n,
    startKademliaLookup(n, task, chore, task.do === 'join' ? ctx : createContextWithoutNarration(ctx)),
    ctx,
  )
}

function createLookupTask(
  n: KademliaNodeState,
  chore: KademliaMaintenanceTask,
  ctx: OverlayContext,
): OverlayKeyOperation {
  switch (chore.do) {
    case 'findSelf':
      if (n.isMember) ctx.note?.({ kind: 'ownIdRefreshed' })
      return { do: n.isMember ? 'refresh' : 'join', key: ctx.self }
    case 'refresh': {
      const id = chore.range.low + ctx.choose(chore.range.size)
      ctx.note?.({ kind: 'bucketRefreshed', id })
      return { do: 'refresh', key: id }
    }
    case 'republish':
      ctx.note?.({ kind: 'keyRepublished', key: chore.key })
      return { do: 'republish', key: chore.key, item: n.keys[chore.key] }
  }
}

/**
 * Returns the bucket refreshes to run after a maintenance lookup. After a node has looked up its own ID, it refreshes
 * its lowest non-empty bucket and all higher ones.
 *
 * A node must know every node in the ID ranges of its nearest buckets (Kademlia paper, section 2.4), but one lookup
 * finds at most k nodes. If a refresh finds k nodes in one of these ranges, there may be more, so each half of the
 * range is refreshed separately.
 */
function getFollowUpTasks(n: KademliaNodeState, lookup: KademliaLookup, self: DhtId): KademliaMaintenanceTask[] {
  const { k, bits } = n.rules
  const { chore } = lookup
  if (chore?.do === 'findSelf' && isOverlayCodeLineEnabled(n.rules, 'join.refresh')) {
    const first = n.buckets.findIndex((bucket) => bucket.length > 0)
    return createArray(first < 0 ? 0 : bits - first, (i) => ({
      do: 'refresh',
      range: getBucketRange(self, first + i),
    }))
  }
  if (chore?.do !== 'refresh') return []
  const { low, size } = chore.range
  if (getBucketIndex(self, low) >= countBucketsWithoutSizeLimit(n)) return []
  const mayHaveMore = size > k && lookup.candidates.filter(({ id }) => isInIdRange(id, chore.range)).length >= k
  return mayHaveMore ? [low, low + size / 2].map((half) => ({ ...chore, range: { low: half, size: size / 2 } })) : []
}
