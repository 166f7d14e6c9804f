import type { OperationId } from '../../../engine/kernel/role.ts'
import { type DhtId, inHalfOpenInterval, inOpenInterval } from '../../dht/identifiers.ts'
import type { DhtLookupResult } from '../../dht/lookupResults.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { ChordContext } from '../facts.ts'
import type {
  ChordAnswerMessage,
  ChordCommand,
  ChordMessage,
  ChordOperation,
  ChordQuery,
  ChordState,
  PendingChordRequest,
} from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { storeChordKeys } from '../state.ts'
import { cancelChordOperationTimeout, startChordOperationTimeout } from './operationTimeout.ts'
import { addNodeToQueryPath } from './queryPath.ts'
import { beginChordRequest } from './requests.ts'
import { type ChordRoutingSettings, chordNextHop, routingSettingsForJoin } from './routing.ts'
import { forwardKeyToOwner, replicateChordKeys } from './storage.ts'
import { traceChordHop } from './traceHop.ts'

/**
 * Handlers for the protocol's internal queries (joins and finger lookups), called once the key's successor has been
 * found.
 */
export interface InternalQueryHandlers {
  /** Sends a joining node its successor. Runs on the node that precedes the joining node. */
  answerJoin(n: ChordState, query: ChordQuery, successor: DhtId, ctx: ChordContext): void
  /** Delivers the result of a finger lookup to the node that started it. */
  onFingerFound(n: ChordState, query: ChordQuery, finger: DhtId, ctx: ChordContext): void
}

const NONE: readonly DhtId[] = []

type Message<K extends ChordMessage['kind']> = Extract<ChordMessage, { kind: K }>
type UserCommand = Extract<ChordCommand, { key: DhtId }>

/**
 * Chord lookups (slide 13; Stoica et al. 2003, figure 5): by successors or by fingers, recursive or iterative. If
 * `settings.waits` is set, a node tries the next best node after a timeout.
 */
export function createLookupHandlers(settings: ChordSettings, internalQueries: InternalQueryHandlers) {
  const { bits, fingerRule, timeout_us } = settings
  const routingOptions = {
    successor: { routing: 'successor', bits, fingerRule },
    finger: { routing: 'finger', bits, fingerRule },
  } as const

  /** Starts a user's lookup, get or put at this node. */
  function startUserQuery(n: ChordState, command: UserCommand, ctx: ChordContext): void {
    const { do: verb, key: sought } = command
    const routing = command.do === 'lookup' ? command.routing : undefined
    const asked: ChordOperation = {
      do: verb,
      key: sought,
      from: dhtIdOfCurrentNode(ctx),
      ...(routing ? { routing } : {}),
    }
    const operation = ctx.begin(asked)
    startChordOperationTimeout(n, operation, routing ?? settings.routing, settings, ctx)
    const value = command.do === 'put' ? command.value : undefined
    start(n, { do: verb, key: sought, value, routing, origin: dhtIdOfCurrentNode(ctx), operation, path: [] }, ctx)
  }

  /** Starts a query at this node. */
  function start(n: ChordState, query: ChordQuery, ctx: ChordContext): void {
    lookup(n, query, false, ctx)
  }

  function onQuery(n: ChordState, { query, owner, request }: Message<'query'>, from: DhtId, ctx: ChordContext): void {
    if (request !== undefined) ctx.send(from, { kind: 'ack', request })
    lookup(n, query, owner, ctx)
  }

  /** `n.lookup(key)` (slide 13): the key's owner answers the query, and any other node runs find_successor. */
  function lookup(n: ChordState, query: ChordQuery, told: boolean, ctx: ChordContext): void {
    const here = addNodeToQueryPath(query, dhtIdOfCurrentNode(ctx), told)
    const isOwner = told || (query.do !== 'join' && owns(n, query.key, ctx))
    if (isOwner) ctx.noteDetail?.({ kind: 'ownerReached', isTold: told })
    if (!isOwner) findSuccessor(n, here, NONE, ctx)
    else if (query.do === 'finger') replyWithFinger(n, here, dhtIdOfCurrentNode(ctx), ctx)
    else serve(n, here, ctx)
  }

  /** Whether the key lies between this node's predecessor and the node itself. */
  function owns(n: ChordState, k: DhtId, ctx: ChordContext): boolean {
    // With the rule `atMostKey`, a query can arrive at the node that equals its key. That node must answer even if it
    // knows no predecessor, or the query would return to it forever.
    if (fingerRule === 'atMostKey' && (k === ctx.self || !settings.looksAtItself)) {
      ctx.noteDetail?.({ kind: 'ownIdTested', key: k })
      return k === ctx.self
    }
    if (!settings.looksAtItself) return false
    const isOwner = n.predecessor !== null && inHalfOpenInterval(k, n.predecessor, dhtIdOfCurrentNode(ctx))
    ctx.noteDetail?.({ kind: 'ownRangeTested', key: k, predecessor: n.predecessor, isOwner })
    return isOwner
  }

  /** Returns the routing mode of a query: the scenario's mode, unless the user chose another. */
  function routingOf({ do: verb, routing }: ChordQuery): ChordRoutingSettings {
    if (verb === 'join') return routingSettingsForJoin(settings)
    return routing === undefined ? settings : routingOptions[routing]
  }

  /** `n.find_successor(id)`: sends the query to the best next hop that is not known to be dead. */
  function findSuccessor(n: ChordState, query: ChordQuery, dead: readonly DhtId[], ctx: ChordContext): void {
    const self = dhtIdOfCurrentNode(ctx)
    const hop = chordNextHop(n, self, query.key, routingOf(query), dead)
    if (hop === null)
      return dead.length === 0 ? ctx.note?.({ kind: 'queryDiscarded', query }) : reportNoRoute(n, query, ctx)
    const isAsking = settings.mode === 'iterative' && query.origin === self && query.do !== 'join' && !hop.owner
    ctx.noteDetail?.({ kind: 'hopChosen', query, hop: trace(n, query, hop, dead, ctx), isAsking })
    if (hop.owner && query.do === 'finger') replyWithFinger(n, query, hop.next, ctx)
    else if (hop.owner && query.do === 'join') internalQueries.answerJoin(n, query, hop.next, ctx)
    else if (isAsking) askNext(n, query, hop, self, dead, ctx)
    else send(n, query, hop, self, dead, ctx)
  }

  function trace(n: ChordState, query: ChordQuery, hop: DhtNextHop, dead: readonly DhtId[], ctx: ChordContext) {
    return traceChordHop(n, dhtIdOfCurrentNode(ctx), query.key, hop, { ...settings, ...routingOf(query) }, dead)
  }

  function send(
    n: ChordState,
    query: ChordQuery,
    hop: DhtNextHop,
    via: DhtId,
    dead: readonly DhtId[],
    ctx: ChordContext,
  ): void {
    const request = awaitHopAck(n, query, hop, via, dead, ctx)
    ctx.send(hop.next, { kind: 'query', query, owner: hop.owner, request })
  }

  /** Iterative lookup: asks a node on the path for the next hop. */
  function askNext(
    n: ChordState,
    query: ChordQuery,
    hop: DhtNextHop,
    via: DhtId,
    dead: readonly DhtId[],
    ctx: ChordContext,
  ): void {
    const request = awaitHopAck(n, query, hop, via, dead, ctx)
    ctx.send(hop.next, { kind: 'ask', query, dead: [...dead], request })
  }

  function awaitHopAck(
    n: ChordState,
    query: ChordQuery,
    { next, owner }: DhtNextHop,
    via: DhtId,
    dead: readonly DhtId[],
    ctx: ChordContext,
  ): number | undefined {
    if (!settings.waits || next === ctx.self) return undefined
    return beginChordRequest(n, next, { for: 'hop', query, owner, via, dead: [...dead] }, settings, ctx)
  }

  /** Iterative lookup: answers another node's request for the next hop. */
  function onNextHopRequest(
    n: ChordState,
    { query, dead, request }: Message<'ask'>,
    from: DhtId,
    ctx: ChordContext,
  ): void {
    const k = query.key
    const isOwner = owns(n, k, ctx)
    const hop = isOwner
      ? { next: dhtIdOfCurrentNode(ctx), owner: true }
      : chordNextHop(n, dhtIdOfCurrentNode(ctx), k, routingOf(query), dead)
    if (hop === null) {
      ctx.note?.({ kind: 'noHopToSuggest', key: k, to: from })
      ctx.send(from, { kind: 'failed', query, request })
      return
    }
    ctx.send(from, { kind: 'next', query, next: hop.next, owner: hop.owner, request })
    ctx.noteDetail?.({ kind: 'hopSuggested', query, hop: trace(n, query, hop, dead, ctx), to: from, isOwner })
  }

  /** Iterative lookup: handles the reply that names the next hop. */
  function onNextHopReply(n: ChordState, message: Message<'next'>, from: DhtId, ctx: ChordContext): void {
    const waiting = endDhtRequest(n, message.request, ctx)
    if (message.request !== undefined && waiting?.for !== 'hop') return ignoreLateReply(from, ctx)
    const asked = waiting?.for === 'hop' ? waiting : undefined
    const isAskedAgain = asked?.via === from
    const query = isAskedAgain ? message.query : addNodeToQueryPath(message.query, from)
    const { next, owner } = message
    // If the same node is asked again, keep all known dead nodes. Otherwise that node could suggest two dead nodes in
    // turn forever. If the lookup has moved on to a new node, forget the dead nodes that it has already passed.
    const told = asked?.dead ?? NONE
    const dead = isAskedAgain ? told : told.filter((id) => inOpenInterval(id, from, dhtIdOfCurrentNode(ctx)))
    if (owner && query.do === 'finger') {
      internalQueries.onFingerFound(n, query, next, ctx)
      return
    }
    if (owner) send(n, query, { next, owner }, from, dead, ctx)
    else askNext(n, query, { next, owner }, from, dead, ctx)
    ctx.noteDetail?.({ kind: 'hopLearned', query, from, next, owner })
  }

  /** Handles the acknowledgment of a request, and returns the request that it ends. */
  function onAck(
    n: ChordState,
    { request }: Message<'ack'>,
    from: DhtId,
    ctx: ChordContext,
  ): PendingChordRequest | undefined {
    const waiting = endDhtRequest(n, request, ctx)
    if (waiting === undefined) ignoreLateReply(from, ctx)
    else ctx.note?.({ kind: 'requestAcknowledged', request: waiting, from })
    return waiting
  }

  /** Handles a timeout of the next hop by trying the next best node. */
  function onHopTimeout(n: ChordState, waiting: Extract<PendingChordRequest, { for: 'hop' }>, ctx: ChordContext): void {
    const { to, via, query } = waiting
    const dead = [...waiting.dead, to]
    const counted = { ...query, lastTimeouts: (query.lastTimeouts ?? 0) + 1 }
    // If this node chose the hop itself, or if `via` has timed out too, there is no other node to ask. Choose another
    // hop from this node's own pointers.
    const adviser = via === ctx.self || via === to ? undefined : via
    ctx.note?.({ kind: 'hopTimedOut', to, timeout_us, adviser })
    if (adviser === undefined) findSuccessor(n, counted, dead, ctx)
    else askNext(n, counted, { next: via, owner: false }, via, dead, ctx)
  }

  /** Fails a query for which no next hop is left. */
  function reportNoRoute(n: ChordState, query: ChordQuery, ctx: ChordContext): void {
    ctx.note?.({ kind: 'noHopLeft', query })
    if (query.origin === ctx.self) fail(n, query, false, ctx)
    else ctx.send(query.origin, { kind: 'failed', query })
  }

  /** Fails a user's operation that got no result in time. A node may have crashed while it held the query. */
  function onOperationTimeout(n: ChordState, operation: OperationId, ctx: ChordContext): void {
    if (n.unanswered?.[operation] === undefined) return
    cancelChordOperationTimeout(n, operation, ctx)
    ctx.reply(operation, { owner: null, path: [dhtIdOfCurrentNode(ctx)], value: null } satisfies DhtLookupResult)
    ctx.note?.({ kind: 'operationTimedOut' })
  }

  function onFailed(n: ChordState, { query, request }: Message<'failed'>, from: DhtId, ctx: ChordContext): void {
    const isLate = request !== undefined && endDhtRequest(n, request, ctx) === undefined
    if (isLate) ignoreLateReply(from, ctx)
    else fail(n, query, true, ctx)
  }

  function fail(n: ChordState, query: ChordQuery, isReported: boolean, ctx: ChordContext): void {
    if (query.do !== 'finger') ctx.note?.({ kind: 'queryFailed', query, isReported })
    if (query.operation === 0) return
    cancelChordOperationTimeout(n, query.operation, ctx)
    ctx.reply(query.operation, answerOf(query, null, null))
  }

  /** Executes a query at the key's owner, and replies to the origin. */
  function serve(n: ChordState, query: ChordQuery, ctx: ChordContext): void {
    const k = query.key
    const oldValue = n.keys[k]
    if (query.do === 'put') storeChordKeys(n, { [k]: query.value as string })
    const value = n.keys[k] ?? null
    const answer: ChordAnswerMessage = { kind: 'answer', query, owner: dhtIdOfCurrentNode(ctx), value }
    ctx.note?.({ kind: 'queryServed', answer, oldValue, predecessor: n.predecessor })
    if (query.origin === ctx.self) finish(n, answer, ctx)
    else ctx.send(query.origin, answer)
    if (query.do !== 'put') return
    replicateChordKeys(n, { [k]: query.value as string }, settings, ctx)
    forwardKeyToOwner(n, k, settings, ctx)
  }

  function replyWithFinger(n: ChordState, query: ChordQuery, finger: DhtId, ctx: ChordContext): void {
    if (query.origin === ctx.self) return internalQueries.onFingerFound(n, query, finger, ctx)
    ctx.send(query.origin, { kind: 'answer', query, owner: finger, value: null })
    ctx.noteDetail?.({ kind: 'fingerSent', query, finger })
  }

  function onAnswer(n: ChordState, answer: ChordAnswerMessage, ctx: ChordContext): void {
    if (answer.query.do === 'finger') internalQueries.onFingerFound(n, answer.query, answer.owner, ctx)
    else finish(n, answer, ctx)
  }

  function ignoreLateReply(from: DhtId, ctx: ChordContext): void {
    ctx.note?.({ kind: 'lateReplyIgnored', from })
  }

  return {
    startUserQuery,
    start,
    onQuery,
    onNextHopRequest,
    onNextHopReply,
    onAck,
    onAnswer,
    onFailed,
    onOperationTimeout,
    onHopTimeout,
    ignoreLateReply,
  }
}

function finish(n: ChordState, answer: ChordAnswerMessage, ctx: ChordContext): void {
  const { query, owner, value } = answer
  cancelChordOperationTimeout(n, query.operation, ctx)
  ctx.reply(query.operation, answerOf(query, owner, value))
  ctx.note?.({ kind: 'queryAnswered', answer })
}

function answerOf(query: ChordQuery, owner: DhtId | null, value: string | null): DhtLookupResult {
  const { path, skipped, timeouts, lastTimeouts } = query
  return { owner, path, value, skipped, timeouts, lastTimeouts }
}
