import { callSegment, changeSegment, keySegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import type { Message, OverlayMessage, PeerContext } from '../messages.ts'
import { type Item, NONE, store, storedKeys, type Waiting } from '../peer.ts'
import { runs } from '../rules.ts'
import { keysInWords, me, nodesInShort, nodesInWords, silence } from '../words.ts'
import { bucketOf, evict, type KademliaState, nearestKnown, nearestOf, type Search, seen } from './buckets.ts'
import { findAnswered, findTimedOut, isUpkeep, searchOf, storeEnded } from './search.ts'
import { afterSearch, doChores, ping } from './upkeep.ts'

/** Handles a message. Every message also records its sender in a k-bucket. */
export function kademliaReceives(n: KademliaState, message: OverlayMessage, from: Id, ctx: PeerContext): void {
  const { keys, spares, buckets } = n
  n.isMember = true
  const isNew = seen(n, idOf(ctx), from)
  if (isNew) {
    if (ctx.explain !== undefined) explainNewContact(n, from, buckets, ctx)
    shareKeys(n, from, ctx)
  } else if (n.spares !== spares) ctx.explain?.({ line: 'seen.spare', value: `${from}` })
  const isWatched = handle(n, message, from, ctx)
  if (!isWatched && !isNew && n.keys === keys) ctx.announce?.({ routine: true })
}

function explainNewContact(n: KademliaState, contact: Id, before: KademliaState['buckets'], ctx: PeerContext): void {
  const i = bucketOf(idOf(ctx), contact)
  const bucket = `bucket ${i}`
  const takes = say`${me(ctx)} ${changeSegment('adds')} node ${nodeSegment(contact)} to ${bucket}`
  const exceedsK = (n.buckets[i] as readonly Id[]).length > n.rules.k
  ctx.explain?.({
    line: 'seen.append',
    value: bucket,
    says: exceedsK ? say`${takes}, which is close enough to hold more than ${n.rules.k} contacts` : takes,
  })
  if (exceedsK) ctx.explain?.({ line: 'seen.relax', value: bucket })
  const dropped = before.flatMap((ids, j) => ids.filter((id) => !n.buckets[j]?.includes(id)))
  if (dropped.length > 0) ctx.explain?.({ line: 'seen.trim', value: `drops ${nodesInShort(dropped)}` })
}

/** Returns whether playback should stop at this step even if no state changed. */
function handle(n: KademliaState, message: OverlayMessage, from: Id, ctx: PeerContext): boolean {
  switch (message.kind) {
    case 'find_node':
    case 'find_value':
      find(n, message, from, ctx)
      return !message.isUpkeep
    case 'store': {
      const isNews = store(n, message.key, message.item)
      if (message.request !== undefined) ctx.send(from, { kind: 'stored', request: message.request })
      ctx.explain?.({
        line: 'put.store',
        value: message.item.value,
        says: say`${me(ctx)} ${isNews ? changeSegment('stores') : 'already has'} a replica of ${keySegment(message.key)}`,
      })
      return false
    }
    case 'ping':
      ctx.send(from, { kind: 'pong', request: message.request })
      ctx.explain?.({
        line: 'repair.probe',
        says: say`${me(ctx)} receives ${callSegment('PING')}`,
        sends: say`sends ${callSegment('PONG')} to node ${nodeSegment(from)} to show that it is alive`,
      })
      return false
    case 'pong':
      ctx.explain?.({
        line: 'repair.probe',
        says: say`${me(ctx)} receives ${callSegment('PONG')}, so node ${nodeSegment(from)} is alive`,
      })
      if (endWait(n, message.request, ctx) !== undefined) doChores(n, ctx)
      return false
    case 'nodes':
    case 'value':
    case 'stored':
      return answered(n, message, from, ctx)
    default:
      return false
  }
}

function find(
  n: KademliaState,
  { kind, key: target, request }: Message<'find_node' | 'find_value'>,
  from: Id,
  ctx: PeerContext,
): void {
  const value = kind === 'find_value' ? n.keys[target]?.value : undefined
  if (value !== undefined) {
    ctx.send(from, { kind: 'value', value, request })
    return ctx.explain?.({
      line: 'find.value',
      value,
      says: say`${me(ctx)} has a replica of ${keySegment(target)}`,
      sends: say`returns the value to node ${nodeSegment(from)}`,
    })
  }
  const nodes = nearestKnown(n, idOf(ctx), target, [from])
  ctx.send(from, { kind: 'nodes', nodes, request })
  ctx.explain?.({
    line: 'find.nodes',
    value: nodesInShort(nodes),
    says: say`${me(ctx)} returns its contacts closest to ID ${target}: ${nodes.length === 0 ? 'none' : nodesInWords(nodes)}`,
  })
}

function answered(
  n: KademliaState,
  message: Message<'nodes' | 'value' | 'stored'>,
  from: Id,
  ctx: PeerContext,
): boolean {
  const waiting = endWait(n, message.request, ctx)
  const search = awaiting(n, waiting)
  if (search === undefined) {
    const why =
      waiting?.for === 'find' && waiting.read !== undefined
        ? `it has already read the value ${waiting.read}`
        : 'the reply is no longer needed'
    ctx.explain?.({
      line: 'lookup.return',
      says: say`${me(ctx)} ignores the reply from node ${nodeSegment(from)}, because ${why}`,
    })
    return false
  }
  const { upkeep } = n
  if (message.kind === 'stored')
    ctx.explain?.({
      line: 'put.store',
      says: say`${me(ctx)} learns that node ${nodeSegment(from)} has stored ${keySegment(search.errand.key)}`,
    })
  afterSearch(
    n,
    message.kind === 'stored' ? storeEnded(n, search, [from], ctx) : findAnswered(n, search, message, from, ctx),
    ctx,
  )
  return !isUpkeep(search) || n.upkeep !== upkeep
}

/** Returns the lookup that a request belongs to, or undefined if the lookup no longer needs the reply. */
function awaiting(n: KademliaState, waiting: Waiting | undefined): Search | undefined {
  if (waiting?.for !== 'find' && waiting?.for !== 'store') return undefined
  const search = searchOf(n, waiting.search)
  return waiting.for === 'find' && search?.stored !== undefined ? undefined : search
}

/**
 * Sends a new contact each key for which it is among the k closest nodes. Only the closest of the other nodes sends the
 * key (section 2.5).
 */
function shareKeys(n: KademliaState, newcomer: Id, ctx: PeerContext): void {
  const self = idOf(ctx)
  const shared = storedKeys(n).filter((one) => {
    const nearest = nearestOf([self, ...nearestKnown(n, self, one)], one, n.rules.k)
    return nearest.includes(newcomer) && nearest.find((id) => id !== newcomer) === self
  })
  for (const one of shared) ctx.send(newcomer, { kind: 'store', key: one, item: n.keys[one] as Item })
  if (shared.length > 0)
    ctx.explain?.({
      line: 'seen.keys',
      sends: say`sends ${shared.length === 1 ? 'a replica' : 'replicas'} of ${keysInWords(shared)} to node ${nodeSegment(newcomer)}`,
    })
}

export function kademliaTimedOut(n: KademliaState, waiting: Waiting, ctx: PeerContext): void {
  const { to } = waiting
  const i = bucketOf(idOf(ctx), to)
  const spare = n.spares[i]
  // A lookup timeout evicts a contact only if there is a replacement, because this node itself may be the one that is
  // disconnected (section 4.1).
  const givesUp = spare !== undefined || waiting.for === 'probe' || !n.isMember
  const evicts = givesUp && n.buckets[i]?.includes(to) === true && runs(n.rules, 'repair.forget')
  if (evicts) evict(n, idOf(ctx), to)
  const deed =
    spare === undefined
      ? say`${changeSegment(`removes that node from bucket ${i}`)}`
      : say`${changeSegment('replaces that node')} with node ${nodeSegment(spare)}`
  ctx.explain?.({
    line: waiting.for === 'probe' ? 'repair.forget' : 'lookup.silent',
    value: `${to}`,
    says: evicts ? say`${silence(to, ctx)} and ${deed}` : silence(to, ctx),
  })
  if (waiting.for === 'probe') {
    if (evicts && spare !== undefined) ping(n, [spare], ctx)
    return doChores(n, ctx)
  }
  const search = awaiting(n, waiting)
  if (search !== undefined)
    afterSearch(n, waiting.for === 'find' ? findTimedOut(n, search, to, ctx) : storeEnded(n, search, NONE, ctx), ctx)
}
