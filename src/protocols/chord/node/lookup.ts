import type { OperationId } from '../../../engine/kernel/role.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import type { DhtLookupResult } from '../../dht/lookupResults.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { ChordContext } from '../facts.ts'
import type {
  ChordAnswerMessage,
  ChordCommand,
  ChordMessageOf,
  ChordOperation,
  ChordQuery,
  ChordRequestPurpose,
  ChordState,
  PendingChordRequest,
} from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { isInOwnKeyRange, storeChordKeys } from '../state.ts'
import { cancelChordOperationTimeout, startChordOperationTimeout } from './operationTimeout.ts'
import { addNodeToQueryPath } from './queryPath.ts'
import { beginChordRequest } from './requests.ts'
import { type ChordRoutingSettings, chooseChordNextHop, routingSettingsForJoin } from './routing.ts'
import { forwardKeyToOwner, replicateChordKeys } from './storage.ts'
import { addTestedFingersToChordHop } from './traceHop.ts'

/**
 * Handlers for the protocol's internal queries (joins and finger lookups), called once the key's successor has been
 * found.
 */
interface InternalQueryHandlers {
  /** Sends a joining node its successor. Runs on the node that precedes the joining node. */
  answerJoin(n: ChordState, query: ChordQuery, successor: DhtId, ctx: ChordContext): void
  /** Delivers the result of a finger lookup to the node that started it. */
  onFingerFound(n: ChordState, query: ChordQuery, finger: DhtId, ctx: ChordContext): void
}

const NONE: readonly DhtId[] = []

/** The details of a query's hop that its sender remembers, so that it can try another node after a timeout. */
type HopAttempt = Omit<Extract<ChordRequestPurpose, { for: 'hop' }>, 'for'>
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
    const { do: verb, key } = command
    const routing = command.do === 'lookup' ? command.routing : undefined
    const operation = ctx.begin({ do: verb, key, from: ctx.self, ...(routing && { routing }) } satisfies ChordOperation)
    startChordOperationTimeout(n, operation, routing ?? settings.routing, settings, ctx)
    const value = command.do === 'put' ? command.value : undefined
    lookup(n, { do: verb, key, value, routing, origin: ctx.self, operation, path: [] }, ctx)
  }

  function onQuery(
    n: ChordState,
    { query, owner, request }: ChordMessageOf<'query'>,
    from: DhtId,
    ctx: ChordContext,
  ): void {
    if (request !== undefined) ctx.send(from, { kind: 'ack', request })
    lookup(n, query, ctx, owner)
  }

  /**
   * `n.lookup(key)` (slide 13): the key's owner answers the query, and any other node runs find_successor.
   *
   * @param isTold Whether the previous node has decided that this node owns the key (the line `succ.answer(key)`).
   */
  function lookup(n: ChordState, arriving: ChordQuery, ctx: ChordContext, isTold = false): void {
    const query = addNodeToQueryPath(arriving, ctx.self, isTold)
    const isOwner = isTold || (query.do !== 'join' && owns(n, query.key, ctx))
    if (!isOwner) return findSuccessor(n, query, NONE, ctx)
    ctx.noteDetail?.({ kind: 'ownerReached', isTold })
    if (query.do === 'finger') replyWithFinger(n, query, ctx.self, ctx)
    else answer(n, query, ctx)
  }

  /** The test `key ∈ (pred, n]`: whether the key lies between this node's predecessor and the node itself. */
  function owns(n: ChordState, key: DhtId, ctx: ChordContext): boolean {
    // With the rule `atMostKey`, a query can arrive at the node that equals its key. That node must answer even if it
    // knows no predecessor, or the query would return to it forever.
    if (fingerRule === 'atMostKey' && (key === ctx.self || !settings.looksAtItself)) {
      ctx.noteDetail?.({ kind: 'ownIdTested', key })
      return key === ctx.self
    }
    if (!settings.looksAtItself) return false
    const isOwner = isInOwnKeyRange(key, n, ctx.self)
    ctx.noteDetail?.({ kind: 'ownRangeTested', key, predecessor: n.predecessor, isOwner })
    return isOwner
  }

  /** Returns the routing mode of a query: the scenario's mode, unless the user chose another. */
  function routingOf({ do: verb, routing }: ChordQuery): ChordRoutingSettings {
    if (verb === 'join') return routingSettingsForJoin(settings)
    return routing === undefined ? settings : routingOptions[routing]
  }

  /** `n.find_successor(id)`: sends the query to the best next hop that is not known to be dead. */
  function findSuccessor(n: ChordState, query: ChordQuery, dead: readonly DhtId[], ctx: ChordContext): void {
    const { self } = ctx
    const hop = chooseChordNextHop(n, self, query.key, routingOf(query), dead)
    if (hop === null)
      return dead.length === 0 ? ctx.note?.({ kind: 'queryDiscarded', query }) : reportNoRoute(n, query, ctx)
    const isAsking = settings.mode === 'iterative' && query.origin === self && query.do !== 'join' && !hop.owner
    ctx.noteDetail?.({
      kind: 'hopChosen',
      query,
      hop: trace(n, query, hop, dead, ctx),
      isAsking,
      idSpaceSize: settings.size,
    })
    if (hop.owner && query.do === 'finger') replyWithFinger(n, query, hop.next, ctx)
    else if (hop.owner && query.do === 'join') internalQueries.answerJoin(n, query, hop.next, ctx)
    else sendHop(n, isAsking ? 'ask' : 'query', hop.next, { query, owner: hop.owner, via: self, dead }, ctx)
  }

  function trace(n: ChordState, query: ChordQuery, hop: DhtNextHop, dead: readonly DhtId[], ctx: ChordContext) {
    return addTestedFingersToChordHop(n, ctx.self, query.key, hop, { ...settings, ...routingOf(query) }, dead)
  }

  /**
   * Hands a query over to node `next` (`query`), or only asks that node for the next hop (`ask`, in an iterative
   * lookup).
   */
  function sendHop(
    n: ChordState,
    kind: 'query' | 'ask',
    next: DhtId,
    { query, owner, via, dead }: HopAttempt,
    ctx: ChordContext,
  ): void {
    const request =
      settings.waits && next !== ctx.self
        ? beginChordRequest(n, next, { for: 'hop', query, owner, via, dead: [...dead] }, settings, ctx)
        : undefined
    ctx.send(next, kind === 'ask' ? { kind, query, dead: [...dead], request } : { kind, query, owner, request })
  }

  /** Iterative lookup: answers another node's request for the next hop. */
  function onNextHopRequest(
    n: ChordState,
    { query, dead, request }: ChordMessageOf<'ask'>,
    from: DhtId,
    ctx: ChordContext,
  ): void {
    const { key } = query
    const isOwner = owns(n, key, ctx)
    const hop = isOwner ? { next: ctx.self, owner: true } : chooseChordNextHop(n, ctx.self, key, routingOf(query), dead)
    if (hop === null) {
      ctx.note?.({ kind: 'noHopToSuggest', key, to: from })
      return ctx.send(from, { kind: 'failed', query, request })
    }
    ctx.send(from, { kind: 'next', query, next: hop.next, owner: hop.owner, request })
    ctx.noteDetail?.({ kind: 'hopSuggested', query, hop: trace(n, query, hop, dead, ctx), to: from, isOwner })
  }

  /** Iterative lookup: handles the reply that names the next hop. */
  function onNextHopReply(n: ChordState, message: ChordMessageOf<'next'>, from: DhtId, ctx: ChordContext): void {
    const waiting = endDhtRequest(n, message.request, ctx)
    if (message.request !== undefined && waiting?.for !== 'hop') return ignoreLateReply(from, ctx)
    const asked = waiting?.for === 'hop' ? waiting : undefined
    const isAskedAgain = asked?.via === from
    const query = isAskedAgain ? message.query : addNodeToQueryPath(message.query, from)
    const { next, owner } = message
    // `dead` lists the nodes that must not be suggested as the next hop. If the reply comes from a node that was asked
    // again after a timeout, keep the whole list. Otherwise that node could alternate between two dead nodes forever.
    // If the reply comes from a new node, keep only the dead nodes that still lie ahead of it.
    const told = asked?.dead ?? NONE
    const dead = isAskedAgain ? told : told.filter((id) => inOpenInterval(id, from, ctx.self))
    if (owner && query.do === 'finger') return internalQueries.onFingerFound(n, query, next, ctx)
    sendHop(n, owner ? 'query' : 'ask', next, { query, owner, via: from, dead }, ctx)
    ctx.noteDetail?.({ kind: 'hopLearned', query, from, next, owner })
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
    else sendHop(n, 'ask', via, { query: counted, owner: false, via, dead }, ctx)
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
    ctx.reply(operation, { owner: null, path: [ctx.self], value: null } satisfies DhtLookupResult)
    ctx.note?.({ kind: 'operationTimedOut' })
  }

  function onFailed(n: ChordState, { query, request }: ChordMessageOf<'failed'>, from: DhtId, ctx: ChordContext): void {
    const isLate = request !== undefined && endDhtRequest(n, request, ctx) === undefined
    if (isLate) ignoreLateReply(from, ctx)
    else fail(n, query, true, ctx)
  }

  function fail(n: ChordState, query: ChordQuery, isReported: boolean, ctx: ChordContext): void {
    if (query.do !== 'finger') ctx.note?.({ kind: 'queryFailed', query, isReported })
    if (query.operation !== 0) replyToUser(n, query, null, null, ctx)
  }

  /** `n.answer(key)`: the key's owner executes the query, and replies to the node where the query started. */
  function answer(n: ChordState, query: ChordQuery, ctx: ChordContext): void {
    const { key } = query
    const oldValue = n.keys[key]
    const written = query.do === 'put' && { [key]: query.value as string }
    if (written) storeChordKeys(n, written)
    const reply: ChordAnswerMessage = { kind: 'answer', query, owner: ctx.self, value: n.keys[key] ?? null }
    ctx.note?.({ kind: 'queryServed', answer: reply, oldValue, predecessor: n.predecessor })
    if (query.origin === ctx.self) onAnswer(n, reply, ctx)
    else ctx.send(query.origin, reply)
    if (!written) return
    replicateChordKeys(n, written, settings, ctx)
    forwardKeyToOwner(n, key, settings, ctx)
  }

  function replyWithFinger(n: ChordState, query: ChordQuery, finger: DhtId, ctx: ChordContext): void {
    if (query.origin === ctx.self) return internalQueries.onFingerFound(n, query, finger, ctx)
    ctx.send(query.origin, { kind: 'answer', query, owner: finger, value: null })
    ctx.noteDetail?.({ kind: 'fingerSent', query, finger })
  }

  function onAnswer(n: ChordState, reply: ChordAnswerMessage, ctx: ChordContext): void {
    const { query, owner, value } = reply
    if (query.do === 'finger') return internalQueries.onFingerFound(n, query, owner, ctx)
    replyToUser(n, query, owner, value, ctx)
    ctx.note?.({ kind: 'queryAnswered', answer: reply })
  }

  function ignoreLateReply(from: DhtId, ctx: ChordContext): void {
    ctx.note?.({ kind: 'lateReplyIgnored', from })
  }

  return {
    startUserQuery,
    lookup,
    onQuery,
    onNextHopRequest,
    onNextHopReply,

    onAnswer,
    onFailed,
    onOperationTimeout,
    onHopTimeout,
    ignoreLateReply,
  }
}

/** Ends a user's operation. `owner` is null if the lookup has failed. */
function replyToUser(
  n: ChordState,
  query: ChordQuery,
  owner: DhtId | null,
  value: string | null,
  ctx: ChordContext,
): void {
  const { operation, path, skipped, timeouts, lastTimeouts } = query
  cancelChordOperationTimeout(n, operation, ctx)
  ctx.reply(operation, { owner, path, value, skipped, timeouts, lastTimeouts } satisfies DhtLookupResult)
}
