import { findById, idsOfItems, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { type DhtLookupResult, FAILED_DHT_LOOKUP } from '../../dht/lookupResults.ts'
import type { OverlayContext } from '../facts.ts'
import type { OverlayMessageOf } from '../messages.ts'
import {
  deleteKeyAfterTransfer,
  EMPTY_LIST,
  type OverlayKeyOperation,
  type OverlayStoredValue,
  startOverlayRequestTimeout,
  storeOverlayKey,
} from '../peer.ts'
import {
  findClosestContacts,
  type KademliaCandidate,
  type KademliaLookup,
  type KademliaMaintenanceTask,
  type KademliaNodeState,
  selectClosestByXorDistance,
  xorDistance,
} from './buckets.ts'

/** Returns the k closest candidates of a lookup that have not timed out. */
const getClosestCandidates = ({ candidates }: KademliaLookup, k: number): KademliaCandidate[] =>
  candidates.filter(({ status }) => status !== 'silent').slice(0, k)

/** Whether a lookup is background maintenance, which the user does not need to watch. */
export const isMaintenanceLookup = ({ errand }: KademliaLookup): boolean =>
  errand.do === 'refresh' || errand.do === 'republish'

/**
 * Starts `n.lookup(key)`. Returns the lookup if it has already finished, and undefined if it is still running. The
 * handlers for its replies and timeouts return their results in the same way.
 */
export function startKademliaLookup(
  n: KademliaNodeState,
  task: OverlayKeyOperation,
  chore: KademliaMaintenanceTask | undefined,
  ctx: OverlayContext,
): KademliaLookup | undefined {
  const { self } = ctx
  // A join or a refresh searches for other nodes, so this node is not a candidate. In a search for a key, this node may
  // itself be among the closest, so it is a candidate.
  const seeksOthers = task.do === 'join' || task.do === 'refresh'
  const candidates: KademliaCandidate[] = seeksOthers ? [] : [{ id: self, via: self, status: 'answered' }]
  // The lookup needs a unique number, so it takes the number that its first request will get.
  const lookup = addCandidates(
    { number: (n.requests ?? 0) + 1, errand: task, chore, candidates },
    findClosestContacts(n, self, task.key),
    self,
  )
  const own = task.do === 'get' ? n.keys[task.key] : undefined
  if (own !== undefined) return finishLookup(n, lookup, self, own.value, ctx)
  ctx.noteDetail?.({ kind: 'candidatesChosen', closest: idsOfItems(getClosestCandidates(lookup, n.rules.k)) })
  return advance(n, lookup, ctx)
}

function addCandidates(lookup: KademliaLookup, ids: readonly DhtId[], via: DhtId): KademliaLookup {
  const { candidates, errand } = lookup
  const fresh = ids
    .filter((id) => !candidates.some((candidate) => candidate.id === id))
    .map((id): KademliaCandidate => ({ id, via, status: 'heard' }))
  if (fresh.length === 0) return lookup
  return {
    ...lookup,
    candidates: [...candidates, ...fresh].sort((a, b) => xorDistance(a.id, errand.key) - xorDistance(b.id, errand.key)),
  }
}

function withCandidateStatus(
  lookup: KademliaLookup,
  ids: readonly DhtId[],
  status: KademliaCandidate['status'],
): KademliaLookup {
  const candidates = lookup.candidates.map((candidate) =>
    ids.includes(candidate.id) ? { ...candidate, status } : candidate,
  )
  return { ...lookup, candidates }
}

function replaceLookup(n: KademliaNodeState, number: number, ...lookup: KademliaLookup[]): undefined {
  n.underWay = Object.freeze([...(n.underWay ?? EMPTY_LIST).filter((item) => item.number !== number), ...lookup])
}

function advance(n: KademliaNodeState, lookup: KademliaLookup, ctx: OverlayContext): KademliaLookup | undefined {
  const { errand, number, candidates } = lookup
  const best = getClosestCandidates(lookup, n.rules.k)
  if (best.every(({ status }) => status === 'answered')) {
    return errand.item === undefined
      ? finishLookup(n, lookup, best[0]?.id, null, ctx)
      : storeAt(n, lookup, idsOfItems(best), errand.item, ctx)
  }
  const free = n.rules.alpha - candidates.filter(({ status }) => status === 'asked').length
  const next = idsOfItems(best.filter(({ status }) => status === 'heard').slice(0, free))
  const kind = errand.do === 'get' ? 'find_value' : 'find_node'
  for (const id of next)
    ctx.send(id, {
      kind,
      key: errand.key,
      isUpkeep: isMaintenanceLookup(lookup),
      request: startOverlayRequestTimeout(n, id, { for: 'find', search: number }, ctx),
    })
  ctx.note?.({ kind: 'candidatesAsked', request: kind, key: errand.key, asked: next })
  return replaceLookup(n, number, withCandidateStatus(lookup, next, 'asked'))
}

export function handleKademliaLookupReply(
  n: KademliaNodeState,
  lookup: KademliaLookup,
  message: OverlayMessageOf<'nodes' | 'value'>,
  from: DhtId,
  ctx: OverlayContext,
): KademliaLookup | undefined {
  if (message.kind === 'value') {
    const read = message.value
    n.waiting = Object.freeze(
      n.waiting?.map((item) => (item.for === 'find' && item.search === lookup.number ? { ...item, read } : item)),
    )
    return finishLookup(n, lookup, from, read, ctx)
  }
  const merged = addCandidates(withCandidateStatus(lookup, [from], 'answered'), message.nodes, from)
  if (ctx.noteDetail !== undefined) {
    const best = getClosestCandidates(merged, n.rules.k)
    const learned = idsOfItems(best.filter(({ via }) => via === from))
    ctx.noteDetail({ kind: 'candidatesMerged', from, closest: idsOfItems(best), learned })
  }
  return advance(n, merged, ctx)
}

/**
 * Marks a candidate as unresponsive. The lookup then adds the node's next closest contacts, so that it still has k
 * candidates.
 */
export function handleKademliaLookupTimeout(
  n: KademliaNodeState,
  lookup: KademliaLookup,
  unresponsiveId: DhtId,
  ctx: OverlayContext,
): KademliaLookup | undefined {
  const without = withCandidateStatus(lookup, [unresponsiveId], 'silent')
  const contacts = findClosestContacts(n, ctx.self, lookup.errand.key, getUnresponsiveIds(without))
  return advance(n, addCandidates(without, contacts, ctx.self), ctx)
}

const getUnresponsiveIds = ({ candidates }: KademliaLookup): DhtId[] =>
  idsOfItems(candidates.filter(({ status }) => status === 'silent'))

function storeAt(
  n: KademliaNodeState,
  lookup: KademliaLookup,
  nearest: readonly DhtId[],
  item: OverlayStoredValue,
  ctx: OverlayContext,
): KademliaLookup | undefined {
  const { errand, number } = lookup
  const others = withoutItem(nearest, ctx.self)
  const isReplicaHolder = others.length < nearest.length
  if ((isReplicaHolder || errand.key in n.keys) && storeOverlayKey(n, errand.key, item))
    ctx.note?.({ kind: 'ownReplicaStored', key: errand.key })
  for (const id of others)
    ctx.send(id, {
      kind: 'store',
      key: errand.key,
      item,
      request: startOverlayRequestTimeout(n, id, { for: 'store', search: number }, ctx),
    })
  if (others.length > 0) ctx.note?.({ kind: 'storesSent', key: errand.key, closest: nearest, to: others })
  return handleKademliaStoreResult(n, lookup, isReplicaHolder ? [ctx.self] : EMPTY_LIST, ctx)
}

/** Handles the end of a STORE request. `holders` are the nodes that confirmed it, and is empty after a timeout. */
export function handleKademliaStoreResult(
  n: KademliaNodeState,
  lookup: KademliaLookup,
  holders: readonly DhtId[],
  ctx: OverlayContext,
): KademliaLookup | undefined {
  const { errand, number } = lookup
  const stored = [...(lookup.stored ?? EMPTY_LIST), ...holders]
  if (n.waiting?.some((item) => item.for === 'store' && item.search === number))
    return replaceLookup(n, number, { ...lookup, stored })
  // Delete the local replica once k closer nodes have the key. In the paper, such a replica expires instead.
  const isSurplus = stored.length === n.rules.k && !stored.includes(ctx.self)
  if (isSurplus && deleteKeyAfterTransfer(n, errand)) ctx.note?.({ kind: 'ownReplicaDeleted' })
  return finishLookup(n, lookup, selectClosestByXorDistance(stored, errand.key, 1)[0], null, ctx)
}

function finishLookup(
  n: KademliaNodeState,
  lookup: KademliaLookup,
  owner: DhtId | undefined,
  value: string | null,
  ctx: OverlayContext,
): KademliaLookup {
  const { errand, number } = lookup
  replaceLookup(n, number)
  if (errand.operation === undefined) return lookup
  const answer: DhtLookupResult =
    owner === undefined
      ? FAILED_DHT_LOOKUP
      : {
          owner,
          value,
          path: getReferralPath(owner, lookup, ctx.self),
          timeouts: getUnresponsiveIds(lookup).length,
        }
  ctx.reply(errand.operation, answer)
  ctx.note?.({ kind: 'lookupFinished', task: errand, answer })
  return lookup
}

/** Returns the chain of referrals from the searching node to a candidate. Each hop in it is one round trip. */
function getReferralPath(id: DhtId, lookup: KademliaLookup, self: DhtId): DhtId[] {
  if (id === self) return [self]
  const { via } = findById(lookup.candidates, id) as KademliaCandidate
  return [...getReferralPath(via, lookup, self), id]
}
