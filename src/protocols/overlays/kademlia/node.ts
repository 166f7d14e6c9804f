import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { OverlayContext } from '../facts.ts'
import type { OverlayMessage, OverlayMessageOf } from '../messages.ts'
import {
  EMPTY_LIST,
  getKeysStoredOnOverlayNode,
  type OverlayStoredValue,
  type PendingOverlayRequest,
  storeOverlayKey,
} from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import {
  evictKademliaContact,
  findClosestContacts,
  getBucketIndex,
  type KademliaLookup,
  type KademliaNodeState,
  recordKademliaContact,
  selectClosestByXorDistance,
} from './buckets.ts'
import {
  handleKademliaLookupReply,
  handleKademliaLookupTimeout,
  handleKademliaStoreResult,
  isMaintenanceLookup,
} from './lookup.ts'
import { continueMaintenanceAfterLookup, pingKademliaContacts, runKademliaMaintenance } from './maintenance.ts'

/** Handles a message. A Kademlia node first records the sender of every message in a k-bucket. */
export function handleKademliaMessage(
  n: KademliaNodeState,
  message: OverlayMessage,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const { keys, spares, buckets } = n
  n.isMember = true
  const isNew = recordKademliaContact(n, ctx.self, from)
  if (isNew) {
    ctx.note?.({ kind: 'contactAdded', contact: from, before: buckets, after: n.buckets, k: n.rules.k })
    shareKeys(n, from, ctx)
  } else if (n.spares !== spares) ctx.note?.({ kind: 'spareRecorded', contact: from })
  const isNoteworthy = handle(n, message, from, ctx)
  if (!isNoteworthy && !isNew && n.keys === keys) ctx.note?.({ kind: 'nothingChanged' })
}

/**
 * Handles a message according to its kind. Returns whether the step is worth showing to the user even if it changed no
 * state.
 */
function handle(n: KademliaNodeState, message: OverlayMessage, from: DhtId, ctx: OverlayContext): boolean {
  switch (message.kind) {
    case 'find_node':
    case 'find_value':
      handleFind(n, message, from, ctx)
      return !message.isUpkeep
    case 'store': {
      const isStored = storeOverlayKey(n, message.key, message.item)
      if (message.request !== undefined) ctx.send(from, { kind: 'stored', request: message.request })
      ctx.note?.({ kind: 'storeReceived', key: message.key, value: message.item.value, isStored })
      return false
    }
    case 'ping':
      ctx.send(from, { kind: 'pong', request: message.request })
      ctx.note?.({ kind: 'pingAnswered', from })
      return false
    case 'pong':
      ctx.note?.({ kind: 'pongReceived', from })
      if (endDhtRequest(n, message.request, ctx) !== undefined) runKademliaMaintenance(n, ctx)
      return false
    case 'nodes':
    case 'value':
    case 'stored':
      return handleLookupReply(n, message, from, ctx)
    default:
      return false
  }
}

function handleFind(
  n: KademliaNodeState,
  { kind, key, request }: OverlayMessageOf<'find_node' | 'find_value'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const value = kind === 'find_value' ? n.keys[key]?.value : undefined
  if (value !== undefined) {
    ctx.send(from, { kind: 'value', value, request })
    return ctx.note?.({ kind: 'valueReturned', key, value, to: from })
  }
  const nodes = findClosestContacts(n, ctx.self, key, [from])
  ctx.send(from, { kind: 'nodes', nodes, request })
  ctx.note?.({ kind: 'contactsReturned', key, contacts: nodes })
}

function handleLookupReply(
  n: KademliaNodeState,
  message: OverlayMessageOf<'nodes' | 'value' | 'stored'>,
  from: DhtId,
  ctx: OverlayContext,
): boolean {
  const waiting = endDhtRequest(n, message.request, ctx)
  const lookup = findActiveLookup(n, waiting)
  if (lookup === undefined) {
    ctx.note?.({ kind: 'lookupReplyIgnored', from, read: waiting?.for === 'find' ? waiting.read : undefined })
    return false
  }
  const { upkeep } = n
  if (message.kind === 'stored') ctx.note?.({ kind: 'storeConfirmed', key: lookup.errand.key, from })
  continueMaintenanceAfterLookup(
    n,
    message.kind === 'stored'
      ? handleKademliaStoreResult(n, lookup, [from], ctx)
      : handleKademliaLookupReply(n, lookup, message, from, ctx),
    ctx,
  )
  return !isMaintenanceLookup(lookup) || n.upkeep !== upkeep
}

/** Returns the lookup that a request belongs to, or undefined if the lookup no longer needs the reply. */
function findActiveLookup(
  n: KademliaNodeState,
  waiting: PendingOverlayRequest | undefined,
): KademliaLookup | undefined {
  if (waiting?.for !== 'find' && waiting?.for !== 'store') return undefined
  const lookup = n.underWay?.find(({ number }) => number === waiting.search)
  return waiting.for === 'find' && lookup?.stored !== undefined ? undefined : lookup
}

/**
 * Sends a new contact the keys that it should store, because it is among their k closest nodes. To avoid duplicates,
 * this node sends a key only if it is the closest node to that key apart from the new contact (Kademlia paper, section
 * 2.5).
 */
function shareKeys(n: KademliaNodeState, newcomer: DhtId, ctx: OverlayContext): void {
  const { self } = ctx
  const shared = getKeysStoredOnOverlayNode(n).filter((item) => {
    const nearest = selectClosestByXorDistance([self, ...findClosestContacts(n, self, item)], item, n.rules.k)
    return nearest.includes(newcomer) && nearest.find((id) => id !== newcomer) === self
  })
  for (const key of shared) ctx.send(newcomer, { kind: 'store', key, item: n.keys[key] as OverlayStoredValue })
  if (shared.length > 0) ctx.note?.({ kind: 'replicasShared', keys: shared, to: newcomer })
}

export function handleKademliaTimeout(n: KademliaNodeState, waiting: PendingOverlayRequest, ctx: OverlayContext): void {
  const { to } = waiting
  const i = getBucketIndex(ctx.self, to)
  const spare = n.spares[i]
  // One timeout during a lookup does not prove that the contact is dead, because this node may be the disconnected one.
  // So such a timeout evicts the contact only if a replacement is available (Kademlia paper, section 4.1).
  const isConsideredDead = spare !== undefined || waiting.for === 'probe' || !n.isMember
  const evicts =
    isConsideredDead && n.buckets[i]?.includes(to) === true && isOverlayCodeLineEnabled(n.rules, 'repair.forget')
  if (evicts) evictKademliaContact(n, ctx.self, to)
  ctx.note?.({ kind: 'contactTimedOut', to, wasPinged: waiting.for === 'probe', isEvicted: evicts, spare })
  if (waiting.for === 'probe') {
    if (evicts && spare !== undefined) pingKademliaContacts(n, [spare], ctx)
    return runKademliaMaintenance(n, ctx)
  }
  const lookup = findActiveLookup(n, waiting)
  if (lookup !== undefined)
    continueMaintenanceAfterLookup(
      n,
      waiting.for === 'find'
        ? handleKademliaLookupTimeout(n, lookup, to, ctx)
        : handleKademliaStoreResult(n, lookup, EMPTY_LIST, ctx),
      ctx,
    )
}
