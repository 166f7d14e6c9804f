import { callSegment, changeSegment, keySegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest, ownDhtId } from '../../dht/pendingRequests.ts'
import type { OverlayContext, OverlayMessage, OverlayMessageOf } from '../messages.ts'
import {
  describeNoReply,
  formatShortNodeList,
  mentionOverlayKeys,
  mentionOverlayNodes,
  mentionSelf,
} from '../narrationText.ts'
import {
  EMPTY_LIST,
  getPeerKeys,
  type OverlayStoredValue,
  type PendingOverlayRequest,
  storeOverlayKey,
} from '../peer.ts'
import { isOverlayLineEnabled } from '../settings.ts'
import {
  closestByXor,
  evictKademliaContact,
  findClosestContacts,
  getBucketIndex,
  type KademliaLookup,
  type KademliaState,
  recordKademliaContact,
} from './buckets.ts'
import {
  findKademliaLookup,
  handleKademliaFindReply,
  handleKademliaFindTimeout,
  handleKademliaStoreResult,
  isMaintenanceLookup,
} from './lookup.ts'
import { afterKademliaLookup, pingKademliaContacts, runKademliaMaintenance } from './maintenance.ts'

/** Handles a message. Every message also records its sender in a k-bucket. */
export function handleKademliaMessage(
  n: KademliaState,
  message: OverlayMessage,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const { keys, spares, buckets } = n
  n.isMember = true
  const isNew = recordKademliaContact(n, ownDhtId(ctx), from)
  if (isNew) {
    if (ctx.explain !== undefined) explainNewContact(n, from, buckets, ctx)
    shareKeys(n, from, ctx)
  } else if (n.spares !== spares) ctx.explain?.({ line: 'seen.spare', value: `${from}` })
  const isNoteworthy = handle(n, message, from, ctx)
  if (!isNoteworthy && !isNew && n.keys === keys) ctx.announce?.({ routine: true })
}

function explainNewContact(
  n: KademliaState,
  contact: DhtId,
  before: KademliaState['buckets'],
  ctx: OverlayContext,
): void {
  const i = getBucketIndex(ownDhtId(ctx), contact)
  const bucket = `bucket ${i}`
  const takes = say`${mentionSelf(ctx)} ${changeSegment('adds')} node ${nodeSegment(contact)} to ${bucket}`
  const exceedsK = (n.buckets[i] as readonly DhtId[]).length > n.rules.k
  ctx.explain?.({
    line: 'seen.append',
    value: bucket,
    says: exceedsK ? say`${takes}, which is close enough to hold more than ${n.rules.k} contacts` : takes,
  })
  if (exceedsK) ctx.explain?.({ line: 'seen.relax', value: bucket })
  const dropped = before.flatMap((ids, j) => ids.filter((id) => !n.buckets[j]?.includes(id)))
  if (dropped.length > 0) ctx.explain?.({ line: 'seen.trim', value: `drops ${formatShortNodeList(dropped)}` })
}

/** Returns whether playback should stop at this step even if no state changed. */
function handle(n: KademliaState, message: OverlayMessage, from: DhtId, ctx: OverlayContext): boolean {
  switch (message.kind) {
    case 'find_node':
    case 'find_value':
      handleFind(n, message, from, ctx)
      return !message.isUpkeep
    case 'store': {
      const isStored = storeOverlayKey(n, message.key, message.item)
      if (message.request !== undefined) ctx.send(from, { kind: 'stored', request: message.request })
      ctx.explain?.({
        line: 'put.store',
        value: message.item.value,
        says: say`${mentionSelf(ctx)} ${isStored ? changeSegment('stores') : 'already has'} a replica of ${keySegment(message.key)}`,
      })
      return false
    }
    case 'ping':
      ctx.send(from, { kind: 'pong', request: message.request })
      ctx.explain?.({
        line: 'repair.probe',
        says: say`${mentionSelf(ctx)} receives ${callSegment('PING')}`,
        sends: say`sends ${callSegment('PONG')} to node ${nodeSegment(from)} to show that it is alive`,
      })
      return false
    case 'pong':
      ctx.explain?.({
        line: 'repair.probe',
        says: say`${mentionSelf(ctx)} receives ${callSegment('PONG')}, so node ${nodeSegment(from)} is alive`,
      })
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
  n: KademliaState,
  { kind, key: target, request }: OverlayMessageOf<'find_node' | 'find_value'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const value = kind === 'find_value' ? n.keys[target]?.value : undefined
  if (value !== undefined) {
    ctx.send(from, { kind: 'value', value, request })
    return ctx.explain?.({
      line: 'find.value',
      value,
      says: say`${mentionSelf(ctx)} has a replica of ${keySegment(target)}`,
      sends: say`returns the value to node ${nodeSegment(from)}`,
    })
  }
  const nodes = findClosestContacts(n, ownDhtId(ctx), target, [from])
  ctx.send(from, { kind: 'nodes', nodes, request })
  ctx.explain?.({
    line: 'find.nodes',
    value: formatShortNodeList(nodes),
    says: say`${mentionSelf(ctx)} returns its contacts closest to ID ${target}: ${nodes.length === 0 ? 'none' : mentionOverlayNodes(nodes)}`,
  })
}

function handleLookupReply(
  n: KademliaState,
  message: OverlayMessageOf<'nodes' | 'value' | 'stored'>,
  from: DhtId,
  ctx: OverlayContext,
): boolean {
  const waiting = endDhtRequest(n, message.request, ctx)
  const lookup = findActiveLookup(n, waiting)
  if (lookup === undefined) {
    const reason =
      waiting?.for === 'find' && waiting.read !== undefined
        ? `it has already read the value ${waiting.read}`
        : 'the reply is no longer needed'
    ctx.explain?.({
      line: 'lookup.return',
      says: say`${mentionSelf(ctx)} ignores the reply from node ${nodeSegment(from)}, because ${reason}`,
    })
    return false
  }
  const { upkeep } = n
  if (message.kind === 'stored')
    ctx.explain?.({
      line: 'put.store',
      says: say`${mentionSelf(ctx)} learns that node ${nodeSegment(from)} has stored ${keySegment(lookup.errand.key)}`,
    })
  afterKademliaLookup(
    n,
    message.kind === 'stored'
      ? handleKademliaStoreResult(n, lookup, [from], ctx)
      : handleKademliaFindReply(n, lookup, message, from, ctx),
    ctx,
  )
  return !isMaintenanceLookup(lookup) || n.upkeep !== upkeep
}

/** Returns the lookup that a request belongs to, or undefined if the lookup no longer needs the reply. */
function findActiveLookup(n: KademliaState, waiting: PendingOverlayRequest | undefined): KademliaLookup | undefined {
  if (waiting?.for !== 'find' && waiting?.for !== 'store') return undefined
  const lookup = findKademliaLookup(n, waiting.search)
  return waiting.for === 'find' && lookup?.stored !== undefined ? undefined : lookup
}

/**
 * Sends a new contact each key for which it is among the k closest nodes. Only the closest of the other nodes sends the
 * key (section 2.5).
 */
function shareKeys(n: KademliaState, newcomer: DhtId, ctx: OverlayContext): void {
  const self = ownDhtId(ctx)
  const shared = getPeerKeys(n).filter((item) => {
    const nearest = closestByXor([self, ...findClosestContacts(n, self, item)], item, n.rules.k)
    return nearest.includes(newcomer) && nearest.find((id) => id !== newcomer) === self
  })
  for (const one of shared) ctx.send(newcomer, { kind: 'store', key: one, item: n.keys[one] as OverlayStoredValue })
  if (shared.length > 0)
    ctx.explain?.({
      line: 'seen.keys',
      sends: say`sends ${shared.length === 1 ? 'a replica' : 'replicas'} of ${mentionOverlayKeys(shared)} to node ${nodeSegment(newcomer)}`,
    })
}

export function handleKademliaTimeout(n: KademliaState, waiting: PendingOverlayRequest, ctx: OverlayContext): void {
  const { to } = waiting
  const i = getBucketIndex(ownDhtId(ctx), to)
  const spare = n.spares[i]
  // A lookup timeout evicts a contact only if there is a replacement, because this node itself may be the one that is
  // disconnected (section 4.1).
  const isConsideredDead = spare !== undefined || waiting.for === 'probe' || !n.isMember
  const evicts =
    isConsideredDead && n.buckets[i]?.includes(to) === true && isOverlayLineEnabled(n.rules, 'repair.forget')
  if (evicts) evictKademliaContact(n, ownDhtId(ctx), to)
  const actionText =
    spare === undefined
      ? say`${changeSegment(`removes that node from bucket ${i}`)}`
      : say`${changeSegment('replaces that node')} with node ${nodeSegment(spare)}`
  ctx.explain?.({
    line: waiting.for === 'probe' ? 'repair.forget' : 'lookup.silent',
    value: `${to}`,
    says: evicts ? say`${describeNoReply(to, ctx)} and ${actionText}` : describeNoReply(to, ctx),
  })
  if (waiting.for === 'probe') {
    if (evicts && spare !== undefined) pingKademliaContacts(n, [spare], ctx)
    return runKademliaMaintenance(n, ctx)
  }
  const lookup = findActiveLookup(n, waiting)
  if (lookup !== undefined)
    afterKademliaLookup(
      n,
      waiting.for === 'find'
        ? handleKademliaFindTimeout(n, lookup, to, ctx)
        : handleKademliaStoreResult(n, lookup, EMPTY_LIST, ctx),
      ctx,
    )
}
