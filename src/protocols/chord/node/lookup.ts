import type { Milestone } from '../../../engine/kernel/milestone.ts'
import {
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  type OperationId,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import { type DhtId, inHalfOpenInterval, inOpenInterval } from '../../dht/identifiers.ts'
import { countLookupHops, type DhtLookupResult } from '../../dht/lookupResults.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import {
  type ChordCommand,
  type ChordMessage,
  type ChordOperation,
  type ChordQuery,
  type ChordState,
  chordMessageLabel,
  chordQueryLabel,
  type PendingChordRequest,
} from '../messages.ts'
import { describeFingerChoice, explainChordHop, explainClosestPrecedingNode } from '../narration/explainHop.ts'
import {
  describeChordAck,
  describeFingerLookupResult,
  describeHowOwnerServesQuery,
  describeKeyOwnership,
  describeQueryResult,
} from '../narration/lookupSentences.ts'
import { chordMilestones } from '../narration/milestones.ts'
import type { ChordSettings } from '../settings.ts'
import { storeChordKeys } from '../state.ts'
import { cancelChordOperationTimeout, startChordOperationTimeout } from './operationTimeout.ts'
import { addNodeToQueryPath } from './queryPath.ts'
import { beginChordRequest, type ChordContext } from './requests.ts'
import { type ChordRoutingSettings, chordNextHop, routingSettingsForJoin } from './routing.ts'
import { forwardKeyToOwner, replicateChordKeys } from './storage.ts'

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
  const { bits, fingerRule, firstFinger } = settings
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

  /** `n.lookup(key)`: answers the query, or forwards it toward the key's owner. */
  function lookup(n: ChordState, query: ChordQuery, told: boolean, ctx: ChordContext): void {
    const here = addNodeToQueryPath(query, dhtIdOfCurrentNode(ctx), told)
    const k = query.key
    const isOwner = told || (query.do !== 'join' && owns(n, k, ctx))
    if (told) ctx.explain?.({ line: 'answer.return', value: `${ctx.self}` })
    else if (isOwner) ctx.explain?.({ line: 'lookup.answer', value: `${ctx.self}` })
    if (!isOwner) forwardQuery(n, here, NONE, ctx)
    else if (query.do === 'finger') replyWithFinger(n, here, dhtIdOfCurrentNode(ctx), ctx)
    else serve(n, here, ctx)
  }

  /** Whether the key lies between this node's predecessor and the node itself. */
  function owns(n: ChordState, k: DhtId, ctx: ChordContext): boolean {
    // With the rule `atMostKey`, a query can arrive at the node that equals its key. That node must answer even if it
    // knows no predecessor, or the query would return to it forever.
    if (fingerRule === 'atMostKey' && (k === ctx.self || !settings.looksAtItself)) {
      ctx.explain?.({ line: 'lookup.own', value: `${k} = ${ctx.self}`, outcome: k === ctx.self })
      return k === ctx.self
    }
    if (!settings.looksAtItself) return false
    const isOwner = n.predecessor !== null && inHalfOpenInterval(k, n.predecessor, dhtIdOfCurrentNode(ctx))
    ctx.explain?.({ line: 'lookup.own', value: `${k} ∈ (${n.predecessor ?? 'nil'}, ${ctx.self}]`, outcome: isOwner })
    return isOwner
  }

  /** Returns the routing mode of a query: the scenario's mode, unless the user chose another. */
  function routingOf({ do: verb, routing }: ChordQuery): ChordRoutingSettings {
    if (verb === 'join') return routingSettingsForJoin(settings)
    return routing === undefined ? settings : routingOptions[routing]
  }

  /** Sends the query to the best next hop that is not known to be dead. */
  function forwardQuery(n: ChordState, query: ChordQuery, dead: readonly DhtId[], ctx: ChordContext): void {
    const rules = routingOf(query)
    const hop = chordNextHop(n, dhtIdOfCurrentNode(ctx), query.key, rules, dead)
    if (hop === null) return dead.length === 0 ? discardQuery(query, ctx) : reportNoRoute(n, query, ctx)
    const iterative = settings.mode === 'iterative' && query.origin === ctx.self && query.do !== 'join'
    const asks = iterative && !hop.owner
    if (ctx.explain !== undefined) {
      explainChordHop(
        n,
        query,
        hop,
        { routing: rules.routing, fingerRule: rules.fingerRule, asks, dead, firstFinger },
        ctx,
      )
    }
    if (hop.owner && query.do === 'finger') return replyWithFinger(n, query, hop.next, ctx)
    if (hop.owner && query.do === 'join') return internalQueries.answerJoin(n, query, hop.next, ctx)
    if (asks) askNext(n, query, hop, dhtIdOfCurrentNode(ctx), dead, ctx)
    else send(n, query, hop, dhtIdOfCurrentNode(ctx), dead, ctx)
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
    const ways = routingOf(query)
    const hop = isOwner
      ? { next: dhtIdOfCurrentNode(ctx), owner: true }
      : chordNextHop(n, dhtIdOfCurrentNode(ctx), k, ways, dead)
    if (hop === null) {
      ctx.explain?.({
        says: say`Node ${nodeInSentence(ctx.self)} knows no live node on the route to ${keyInSentence(k)}, so it reports a failure to node ${nodeInSentence(from)}`,
      })
      ctx.send(from, { kind: 'failed', query, request })
      return
    }
    ctx.send(from, { kind: 'next', query, next: hop.next, owner: hop.owner, request })
    if (!isOwner)
      ctx.explain?.({ line: 'lookup.if', value: `${k} ∈ (${ctx.self}, ${n.successor}]`, outcome: hop.owner })
    if (!hop.owner) explainClosestPrecedingNode(n, query, hop.next, { ...ways, dead, firstFinger }, ctx)
    ctx.explain?.({
      line: 'lookup.forward',
      value: `${hop.next}`,
      says: hop.owner
        ? say`Node ${nodeInSentence(ctx.self)} finds that node ${nodeInSentence(hop.next)} is responsible for ${keyInSentence(k)}`
        : ways.routing === 'successor'
          ? say`Node ${nodeInSentence(ctx.self)} finds that ${keyInSentence(k)} lies beyond its successor, node ${nodeInSentence(hop.next)}`
          : say`Node ${nodeInSentence(ctx.self)} finds that ${describeFingerChoice(n, keyInSentence(k), hop.next, { ...ways, firstFinger })}`,
      sends: say`replies to node ${nodeInSentence(from)} with ${messageInSentence(`next = ${hop.next}`)}`,
    })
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
    ctx.explain?.({
      line: owner ? 'lookup.last' : 'lookup.forward',
      value: `${next}`,
      says: say`Node ${nodeInSentence(ctx.self)} learns from node ${nodeInSentence(from)} that node ${nodeInSentence(next)} ${owner ? 'is responsible for' : 'is the next hop for'} ${keyInSentence(query.key)}`,
      sends: owner
        ? say`sends ${messageInSentence(chordQueryLabel(query))} to node ${nodeInSentence(next)}`
        : say`asks node ${nodeInSentence(next)} for the next hop`,
    })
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
    else {
      ctx.announce?.({ says: describeChordAck(waiting, from, ctx), routine: true })
    }
    return waiting
  }

  /** Handles a timeout of the next hop by trying the next best node. */
  function onHopTimeout(n: ChordState, waiting: Extract<PendingChordRequest, { for: 'hop' }>, ctx: ChordContext): void {
    const { to, via, query } = waiting
    const dead = [...waiting.dead, to]
    const counted = { ...query, lastTimeouts: (query.lastTimeouts ?? 0) + 1 }
    ctx.explain?.({
      line: 'timeout.retry',
      value: `no reply from ${to}`,
      says: say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(to)} within ${String(settings.timeout_us / 1000)} ms`,
    })
    // If this node chose the hop itself, or if `via` has timed out too, there is no other node to ask. Choose another
    // hop from this node's own pointers.
    if (via === ctx.self || via === to) return forwardQuery(n, counted, dead, ctx)
    askNext(n, counted, { next: via, owner: false }, via, dead, ctx)
    ctx.explain?.({ sends: say`asks node ${nodeInSentence(via)} for a different next hop` })
  }

  /** Fails a query for which no next hop is left. */
  function reportNoRoute(n: ChordState, query: ChordQuery, ctx: ChordContext): void {
    ctx.explain?.({ line: 'timeout.fail', says: say`It has no other node to try` })
    if (query.origin === ctx.self) return fail(n, query, say`The request for ${keyInSentence(query.key)} fails`, ctx)
    ctx.send(query.origin, { kind: 'failed', query })
    ctx.explain?.({
      sends: say`tells node ${nodeInSentence(query.origin)} that the request for ${keyInSentence(query.key)} has failed`,
    })
  }

  /** Fails a user's operation that got no result in time. A node may have crashed while it held the query. */
  function onOperationTimeout(n: ChordState, operation: OperationId, ctx: ChordContext): void {
    if (n.unanswered?.[operation] === undefined) return
    cancelChordOperationTimeout(n, operation, ctx)
    ctx.reply(operation, { owner: null, path: [dhtIdOfCurrentNode(ctx)], value: null } satisfies DhtLookupResult)
    ctx.announce?.({
      says: say`Node ${nodeInSentence(ctx.self)} gets no result before the timeout. Another node may have crashed before it could forward the request`,
      milestone: chordMilestones.lookupTimeout(),
    })
  }

  function onFailed(n: ChordState, { query, request }: Message<'failed'>, from: DhtId, ctx: ChordContext): void {
    const isLate = request !== undefined && endDhtRequest(n, request, ctx) === undefined
    if (isLate) return ignoreLateReply(from, ctx)
    const k = query.do === 'join' ? `identifier ${query.key}` : keyInSentence(query.key)
    fail(
      n,
      query,
      say`Node ${nodeInSentence(ctx.self)} learns that there is no route to ${k}, so its request fails`,
      ctx,
    )
  }

  function fail(n: ChordState, query: ChordQuery, says: Sentence, ctx: ChordContext): void {
    if (query.do === 'join') ctx.announce?.({ says, milestone: chordMilestones.joinFailed() })
    if (query.operation === 0) return
    cancelChordOperationTimeout(n, query.operation, ctx)
    ctx.reply(query.operation, answerOf(query, null, null))
    ctx.announce?.({ says, milestone: chordMilestones.lookupFailed(query.key) })
  }

  /** Executes a query at the key's owner, and replies to the origin. */
  function serve(n: ChordState, query: ChordQuery, ctx: ChordContext): void {
    const k = query.key
    const old = n.keys[k]
    if (query.do === 'put') storeChordKeys(n, { [k]: query.value as string })
    const value = n.keys[k] ?? null
    const answer: ChordMessage = { kind: 'answer', query, owner: dhtIdOfCurrentNode(ctx), value }
    ctx.explain?.({
      says: say`Node ${nodeInSentence(ctx.self)} ${describeKeyOwnership(n, query, ctx)} ${keyInSentence(k)}${describeHowOwnerServesQuery(query, old)}`,
    })
    if (query.origin === ctx.self) finish(n, query, answer, ctx)
    else {
      ctx.send(query.origin, answer)
      ctx.explain?.({
        sends:
          query.do === 'put'
            ? say`confirms the write to node ${nodeInSentence(query.origin)}`
            : say`replies with ${messageInSentence(chordMessageLabel(answer))} to node ${nodeInSentence(query.origin)}, where the request started`,
      })
    }
    if (query.do !== 'put') return
    replicateChordKeys(n, { [k]: query.value as string }, settings, ctx)
    forwardKeyToOwner(n, k, settings, ctx)
  }

  function replyWithFinger(n: ChordState, query: ChordQuery, finger: DhtId, ctx: ChordContext): void {
    if (query.origin === ctx.self) return internalQueries.onFingerFound(n, query, finger, ctx)
    ctx.send(query.origin, { kind: 'answer', query, owner: finger, value: null })
    ctx.explain?.({
      line: 'lookup.last',
      value: `${finger}`,
      says: say`Node ${nodeInSentence(ctx.self)} finds that ${describeFingerLookupResult(finger, query)}`,
      sends: say`replies to node ${nodeInSentence(query.origin)} with ${messageInSentence(`succ = ${finger}`)}`,
    })
  }

  function onAnswer(n: ChordState, answer: Message<'answer'>, ctx: ChordContext): void {
    const { query, owner, value } = answer
    if (query.do === 'finger') return internalQueries.onFingerFound(n, query, owner, ctx)
    ctx.explain?.({
      line: 'lookup.forward',
      value: `${owner}`,
      says: say`Node ${nodeInSentence(ctx.self)} ${describeQueryResult(query, owner, value)}`,
    })
    finish(n, query, answer, ctx)
  }

  function ignoreLateReply(from: DhtId, ctx: ChordContext): void {
    ctx.announce?.({
      says: say`Node ${nodeInSentence(ctx.self)} ignores the reply from node ${nodeInSentence(from)}, because the reply arrived too late`,
      routine: true,
    })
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

function finish(n: ChordState, query: ChordQuery, answer: Message<'answer'>, ctx: ChordContext): void {
  cancelChordOperationTimeout(n, query.operation, ctx)
  ctx.reply(query.operation, answerOf(query, answer.owner, answer.value))
  ctx.announce?.({ milestone: answerMilestone(query, answer) })
}

/**
 * Returns the milestone for a completed query. The label of a get does not name an owner, because the answer may come
 * from a replica.
 */
function answerMilestone(query: ChordQuery, { owner, value }: Message<'answer'>): Milestone {
  if (query.do === 'lookup') return chordMilestones.findOwner(owner, countLookupHops(owner, query))
  if (query.do === 'put') return chordMilestones.store(owner, query.key)
  return value === null ? chordMilestones.readMissing(owner, query.key) : chordMilestones.read(owner, query.key)
}

function answerOf(query: ChordQuery, owner: DhtId | null, value: string | null): DhtLookupResult {
  const { path, skipped, timeouts, lastTimeouts } = query
  return { owner, path, value, skipped, timeouts, lastTimeouts }
}

function discardQuery(query: ChordQuery, ctx: ChordContext): void {
  ctx.explain?.({
    says: say`Node ${nodeInSentence(ctx.self)} discards ${messageInSentence(chordQueryLabel(query))}, because it has no successor yet`,
  })
}
