import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import { createContextWithoutNarration } from '../dht/forwardingContext.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { type DhtLookupResult, FAILED_DHT_LOOKUP } from '../dht/lookupResults.ts'
import { endDhtRequest } from '../dht/pendingRequests.ts'
import type { DhtNextHop } from '../dht/simulateLookup.ts'
import type { OverlayContext } from './facts.ts'
import type { OverlayMessage, OverlayMessageOf } from './messages.ts'
import {
  deleteKeyAfterTransfer,
  EMPTY_LIST,
  type ForwardedOverlayQuery,
  getKeysStoredOnOverlayNode,
  type OverlayKeyOperation,
  type OverlayNodeState,
  type PendingOverlayRequest,
  startOverlayRequestTimeout,
  storeOverlayKey,
} from './peer.ts'
import { isOverlayCodeLineEnabled } from './settings.ts'

/** The protocol-specific part of recursive routing, in which nodes forward a query hop by hop. */
interface QueryForwarder<S> {
  /**
   * Chooses and reports the next hop. The hop has `owner` set if the query has arrived. Returns null if there is no
   * route.
   */
  chooseNextHop(n: S, query: ForwardedOverlayQuery, ctx: OverlayContext): DhtNextHop | null
  /** Handles a join query at the member that is responsible for the new node's ID. */
  acceptJoin(n: S, query: ForwardedOverlayQuery, ctx: OverlayContext): void
}

/**
 * The node that starts a query waits for the final answer this many times as long as it waits for one hop. That is
 * enough even for the longest route, which goes around a one-dimensional CAN.
 */
const ANSWER_TIMEOUT_FACTOR = 2000

/**
 * The last lines in the pseudocode of `route`. CAN, Pastry and Tapestry share these lines, and also the procedures
 * `deliver` and `answered`.
 */
export const QUERY_FORWARDING_PSEUDOCODE = {
  forward: 'next.route(key, msg)',
  retry: 'if next times out: try another node',
}
export const QUERY_DELIVERY_PSEUDOCODE: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('deliver', 'n.deliver(key, msg)', {
    serve: 'store or read the key',
    answer: 'reply to the origin of msg',
  }),
  definePseudocodeProcedure('answered', 'on reply (key, owner, value)', {
    return: 'return owner and value',
    drop: 'delete a key that was handed over',
  }),
]

/**
 * Starts a join: asks the member `via` to route a query to the joining node's own ID. The query tells all nodes to skip
 * this ID as a next hop, because their routing tables may still list the node from before a crash.
 */
export function sendOverlayJoinQuery(n: OverlayNodeState, via: DhtId, ctx: OverlayContext): void {
  const query = createQuery(n, { do: 'join', key: ctx.self }, [ctx.self], ctx)
  ctx.send(via, { kind: 'route', query, request: startOverlayRequestTimeout(n, via, { for: 'hop', query }, ctx) })
  ctx.note?.({ kind: 'joinRequested', via })
}

function createQuery(
  n: OverlayNodeState,
  task: OverlayKeyOperation,
  dead: readonly DhtId[],
  ctx: OverlayContext,
): ForwardedOverlayQuery {
  const origin = ctx.self
  return {
    errand: task,
    origin,
    request: startOverlayRequestTimeout(n, origin, { for: 'answer', errand: task }, ctx, ANSWER_TIMEOUT_FACTOR),
    path: EMPTY_LIST,
    dead,
  }
}

/** Stores or reads the key at the query's destination, and replies to the origin. */
function serveQuery(n: OverlayNodeState, query: ForwardedOverlayQuery, ctx: OverlayContext): void {
  const { errand } = query
  if (errand.item !== undefined && storeOverlayKey(n, errand.key, errand.item)) {
    ctx.note?.({ kind: 'valueStored', value: errand.item.value })
  }
  const value = errand.do === 'get' ? (n.keys[errand.key]?.value ?? null) : null
  if (errand.do === 'get') ctx.note?.({ kind: 'valueRead', value })
  respond(n, query, { owner: ctx.self, value }, ctx)
}

function respond(
  n: OverlayNodeState,
  { origin, request, path, dead }: ForwardedOverlayQuery,
  { owner, value }: Pick<DhtLookupResult, 'owner' | 'value'>,
  ctx: OverlayContext,
): void {
  const message: OverlayMessageOf<'answer'> = {
    kind: 'answer',
    answer: { owner, value, path: [...path, ctx.self], timeouts: dead.length },
    request,
  }
  if (origin === ctx.self) return handleAnswer(n, message, origin, ctx)
  ctx.send(origin, message)
  ctx.note?.({ kind: 'answerSent', message, to: origin })
}

function handleAnswer(
  n: OverlayNodeState,
  { answer, request }: OverlayMessageOf<'answer'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const waiting = endDhtRequest(n, request, ctx)
  if (waiting?.for === 'answer') finish(n, waiting.errand, answer, ctx)
  else if (from !== ctx.self) ctx.note?.({ kind: 'lateReplyIgnored', from, reply: 'answer' })
}

function finish(n: OverlayNodeState, task: OverlayKeyOperation, answer: DhtLookupResult, ctx: OverlayContext): void {
  if (task.operation !== undefined) ctx.reply(task.operation, answer)
  ctx.note?.({ kind: 'queryFinished', task, answer })
  const isHandedOver = task.do === 'move' && answer.owner !== null && answer.owner !== ctx.self
  if (isHandedOver && deleteKeyAfterTransfer(n, task)) ctx.note?.({ kind: 'handedOverKeyDeleted' })
}

/** Returns the handlers that forward queries hop by hop, as CAN, Pastry and Tapestry do. */
export function createQueryForwardingHandlers<S extends OverlayNodeState>(forwarder: QueryForwarder<S>) {
  /** Starts routing a request from this node. */
  function start(n: S, task: OverlayKeyOperation, ctx: OverlayContext): void {
    route(n, createQuery(n, task, EMPTY_LIST, ctx), ctx)
  }

  function route(n: S, query: ForwardedOverlayQuery, ctx: OverlayContext): void {
    const hop = forwarder.chooseNextHop(n, query, ctx)
    if (hop === null) return respond(n, query, FAILED_DHT_LOOKUP, ctx)
    if (hop.owner) return query.errand.do === 'join' ? forwarder.acceptJoin(n, query, ctx) : serveQuery(n, query, ctx)
    const request = startOverlayRequestTimeout(n, hop.next, { for: 'hop', query }, ctx)
    ctx.send(hop.next, { kind: 'route', query: { ...query, path: [...query.path, ctx.self] }, request })
    ctx.note?.({ kind: 'queryForwarded', task: query.errand, to: hop.next })
  }

  /** Sends keys to their owners. The node keeps each key until the owner confirms that it has arrived. */
  function transferKeys(n: S, isForeign: (key: DhtId) => boolean, ctx: OverlayContext): void {
    const moving = new Set(
      n.waiting?.map((item) => item.for === 'answer' && item.errand.do === 'move' && item.errand.key),
    )
    const keys = getKeysStoredOnOverlayNode(n).filter((key) => isForeign(key) && !moving.has(key))
    for (const key of keys) start(n, { do: 'move', key, item: n.keys[key] }, createContextWithoutNarration(ctx))
    if (keys.length > 0) ctx.note?.({ kind: 'keysHandedOver', keys })
  }

  /** Handles `route`, `ack` and `answer` messages, and ignores all others. */
  function receive(n: S, message: OverlayMessage, from: DhtId, ctx: OverlayContext): void {
    switch (message.kind) {
      case 'route':
        ctx.send(from, { kind: 'ack', request: message.request })
        return route(n, message.query, ctx)
      case 'ack':
        endDhtRequest(n, message.request, ctx)
        return ctx.note?.({ kind: 'hopAcknowledged', from })
      case 'answer':
        return handleAnswer(n, message, from, ctx)
    }
  }

  /** Handles the timeout of a hop or of a whole query. Timeouts do not change routing tables; only repair does. */
  function onTimeout(n: S, waiting: PendingOverlayRequest, ctx: OverlayContext): void {
    if (waiting.for === 'answer') {
      ctx.note?.({ kind: 'answerTimedOut' })
      finish(n, waiting.errand, FAILED_DHT_LOOKUP, ctx)
    }
    if (waiting.for !== 'hop') return
    const query = { ...waiting.query, dead: [...waiting.query.dead, waiting.to] }
    ctx.note?.({ kind: 'hopTimedOut', to: waiting.to })
    const isOwnJoin = query.errand.do === 'join' && query.origin === ctx.self
    if (!isOwnJoin && isOverlayCodeLineEnabled(n.rules, 'route.retry')) route(n, query, ctx)
    else respond(n, query, FAILED_DHT_LOOKUP, ctx)
  }

  return { start, transferKeys, receive, onTimeout }
}
