import type { Milestone } from '../../engine/kernel/milestone.ts'
import { callSegment, keySegment, nodeSegment, type OperationId, type Sentence, say } from '../../engine/kernel/role.ts'
import { type Answer, hopsTo } from '../dht/answers.ts'
import { type Id, inHalfOpen, inOpen } from '../dht/identifiers.ts'
import { endWait, idOf } from '../dht/requests.ts'
import type { Hop } from '../dht/walk.ts'
import { closestWords, explainClosest, explainHop } from './hopNote.ts'
import { acknowledged, follows, learned, servedWords, standsFor } from './lookupWords.ts'
import {
  type Asked,
  type ChordCommand,
  type ChordMessage,
  type ChordState,
  label,
  type Query,
  queryLabel,
  type Waiting,
} from './messages.ts'
import { milestones } from './milestones.ts'
import { awaitAnswer, endPatience } from './patience.ts'
import { withNode } from './queryPath.ts'
import { type ChordContext, expectAnswer } from './requests.ts'
import { nextHop } from './routing.ts'
import type { ChordSettings } from './settings.ts'
import { storeKeys } from './state.ts'
import { passOn, replicate } from './storage.ts'

/**
 * Handlers for the protocol's internal queries (joins and finger lookups), called once the key's successor has been
 * found.
 */
export interface OwnQueries {
  /** Sends a joining node its successor. Runs on the node that precedes the joining node. */
  welcome(n: ChordState, query: Query, successor: Id, ctx: ChordContext): void
  /** Delivers the result of a finger lookup to the node that started it. */
  fingerFound(n: ChordState, query: Query, finger: Id, ctx: ChordContext): void
}

const NONE: readonly Id[] = []

type Message<K extends ChordMessage['kind']> = Extract<ChordMessage, { kind: K }>
type UserCommand = Extract<ChordCommand, { key: Id }>

/**
 * Chord lookups (slide 13; Stoica et al. 2003, figure 5): by successors or by fingers, recursive or iterative. If
 * `settings.waits` is set, a node tries the next best node after a timeout.
 */
export function lookups(settings: ChordSettings, ownQueries: OwnQueries) {
  const { bits } = settings
  const ways = { successor: { routing: 'successor', bits }, finger: { routing: 'finger', bits } } as const

  /** Starts a user's lookup, get or put at this node. */
  function ask(n: ChordState, command: UserCommand, ctx: ChordContext): void {
    const { do: verb, key: sought } = command
    const routing = command.do === 'lookup' ? command.routing : undefined
    const asked: Asked = { do: verb, key: sought, from: idOf(ctx), ...(routing ? { routing } : {}) }
    const operation = ctx.begin(asked)
    awaitAnswer(n, operation, routing ?? settings.routing, settings, ctx)
    const value = command.do === 'put' ? command.value : undefined
    start(n, { do: verb, key: sought, value, routing, origin: idOf(ctx), operation, path: [] }, ctx)
  }

  /** Starts a query at this node. */
  function start(n: ChordState, query: Query, ctx: ChordContext): void {
    lookup(n, query, false, ctx)
  }

  function arrives(n: ChordState, { query, owner, request }: Message<'query'>, from: Id, ctx: ChordContext): void {
    if (request !== undefined) ctx.send(from, { kind: 'ack', request })
    lookup(n, query, owner, ctx)
  }

  /** `n.lookup(key)`: answers the query, or forwards it toward the key's owner. */
  function lookup(n: ChordState, query: Query, told: boolean, ctx: ChordContext): void {
    const here = withNode(query, idOf(ctx), told)
    const k = query.key
    const own = told || (query.do !== 'join' && owns(n, k, ctx))
    if (told) ctx.explain?.({ line: 'answer.return', value: `${ctx.self}` })
    else if (own) ctx.explain?.({ line: 'lookup.answer', value: `${ctx.self}` })
    if (!own) handOn(n, here, NONE, ctx)
    else if (query.do === 'finger') tellFinger(n, here, idOf(ctx), ctx)
    else serve(n, here, ctx)
  }

  /** Whether the key lies between this node's predecessor and the node itself. */
  function owns(n: ChordState, k: Id, ctx: ChordContext): boolean {
    if (!settings.looksAtItself) return false
    const own = n.predecessor !== null && inHalfOpen(k, n.predecessor, idOf(ctx))
    ctx.explain?.({
      line: 'lookup.own',
      value: `${k} ∈ (${n.predecessor ?? 'nil'}, ${ctx.self}]`,
      outcome: own,
    })
    return own
  }

  /** Returns the routing mode of a query: the scenario's mode, unless the user chose another. */
  function waysOf({ routing }: Query): Pick<ChordSettings, 'routing' | 'bits'> {
    return routing === undefined ? settings : ways[routing]
  }

  /** Sends the query to the best next hop that is not known to be dead. */
  function handOn(n: ChordState, query: Query, dead: readonly Id[], ctx: ChordContext): void {
    const hop = nextHop(n, idOf(ctx), query.key, waysOf(query), dead)
    if (hop === null) return dead.length === 0 ? notInTheRing(query, ctx) : giveUp(n, query, ctx)
    const iterative = settings.mode === 'iterative' && query.origin === ctx.self && query.do !== 'join'
    const asks = iterative && !hop.owner
    if (ctx.explain !== undefined) {
      explainHop(n, query, hop, { asks, dead, routing: waysOf(query).routing }, ctx)
    }
    if (hop.owner && query.do === 'finger') return tellFinger(n, query, hop.next, ctx)
    if (hop.owner && query.do === 'join') return ownQueries.welcome(n, query, hop.next, ctx)
    if (asks) askNext(n, query, hop, idOf(ctx), dead, ctx)
    else send(n, query, hop, idOf(ctx), dead, ctx)
  }

  function send(n: ChordState, query: Query, hop: Hop, via: Id, dead: readonly Id[], ctx: ChordContext): void {
    const request = expectTaken(n, query, hop, via, dead, ctx)
    ctx.send(hop.next, { kind: 'query', query, owner: hop.owner, request })
  }

  /** Iterative lookup: asks a node on the path for the next hop. */
  function askNext(n: ChordState, query: Query, hop: Hop, via: Id, dead: readonly Id[], ctx: ChordContext): void {
    const request = expectTaken(n, query, hop, via, dead, ctx)
    ctx.send(hop.next, { kind: 'ask', query, dead: [...dead], request })
  }

  function expectTaken(
    n: ChordState,
    query: Query,
    { next, owner }: Hop,
    via: Id,
    dead: readonly Id[],
    ctx: ChordContext,
  ): number | undefined {
    if (!settings.waits || next === ctx.self) return undefined
    return expectAnswer(n, next, { for: 'hop', query, owner, via, dead: [...dead] }, settings, ctx)
  }

  /** Iterative lookup: answers another node's request for the next hop. */
  function tellNext(n: ChordState, { query, dead, request }: Message<'ask'>, from: Id, ctx: ChordContext): void {
    const k = query.key
    const own = owns(n, k, ctx)
    const ways = waysOf(query)
    const hop = own ? { next: idOf(ctx), owner: true } : nextHop(n, idOf(ctx), k, ways, dead)
    if (hop === null) {
      ctx.explain?.({
        says: say`Node ${nodeSegment(ctx.self)} knows no live node on the route to ${keySegment(k)}, so it reports a failure to node ${nodeSegment(from)}`,
      })
      ctx.send(from, { kind: 'failed', query, request })
      return
    }
    ctx.send(from, { kind: 'next', query, next: hop.next, owner: hop.owner, request })
    if (!own) ctx.explain?.({ line: 'lookup.if', value: `${k} ∈ (${ctx.self}, ${n.successor}]`, outcome: hop.owner })
    if (!hop.owner) explainClosest(n, query, hop.next, { dead, routing: ways.routing }, ctx)
    ctx.explain?.({
      line: 'lookup.forward',
      value: `${hop.next}`,
      says: hop.owner
        ? say`Node ${nodeSegment(ctx.self)} finds that node ${nodeSegment(hop.next)} is responsible for ${keySegment(k)}`
        : ways.routing === 'successor'
          ? say`Node ${nodeSegment(ctx.self)} finds that ${keySegment(k)} lies beyond its successor, node ${nodeSegment(hop.next)}`
          : say`Node ${nodeSegment(ctx.self)} finds that its closest preceding node for ${keySegment(k)} is ${closestWords(n, hop.next)}`,
      sends: say`replies to node ${nodeSegment(from)} with ${callSegment(`next = ${hop.next}`)}`,
    })
  }

  /** Iterative lookup: handles the reply that names the next hop. */
  function toldNext(n: ChordState, message: Message<'next'>, from: Id, ctx: ChordContext): void {
    const waiting = endWait(n, message.request, ctx)
    if (message.request !== undefined && waiting?.for !== 'hop') return late(from, ctx)
    const asked = waiting?.for === 'hop' ? waiting : undefined
    const isAskedAgain = asked?.via === from
    const query = isAskedAgain ? message.query : withNode(message.query, from)
    const { next, owner } = message
    // Keep the full list of dead nodes while asking the same node again, or it could alternate between two dead nodes
    // forever. After moving on, drop the dead nodes that the lookup has already passed.
    const told = asked?.dead ?? NONE
    const dead = isAskedAgain ? told : told.filter((id) => inOpen(id, from, idOf(ctx)))
    if (owner && query.do === 'finger') {
      ownQueries.fingerFound(n, query, next, ctx)
      return
    }
    if (owner) send(n, query, { next, owner }, from, dead, ctx)
    else askNext(n, query, { next, owner }, from, dead, ctx)
    ctx.explain?.({
      line: owner ? 'lookup.last' : 'lookup.forward',
      value: `${next}`,
      says: say`Node ${nodeSegment(ctx.self)} learns from node ${nodeSegment(from)} that node ${nodeSegment(next)} ${owner ? 'is responsible for' : 'is the next hop for'} ${keySegment(query.key)}`,
      sends: owner
        ? say`sends ${callSegment(queryLabel(query))} to node ${nodeSegment(next)}`
        : say`asks node ${nodeSegment(next)} for the next hop`,
    })
  }

  /** Handles the acknowledgment of a request, and returns the request that it ends. */
  function accepted(n: ChordState, { request }: Message<'ack'>, from: Id, ctx: ChordContext): Waiting | undefined {
    const waiting = endWait(n, request, ctx)
    if (waiting === undefined) late(from, ctx)
    else {
      ctx.announce?.({ says: acknowledged(waiting, from, ctx), routine: true })
    }
    return waiting
  }

  /** Handles a timeout of the next hop by trying the next best node. */
  function hopTimedOut(n: ChordState, waiting: Extract<Waiting, { for: 'hop' }>, ctx: ChordContext): void {
    const { to, via, query } = waiting
    const dead = [...waiting.dead, to]
    const counted = { ...query, lastTimeouts: (query.lastTimeouts ?? 0) + 1 }
    ctx.explain?.({
      line: 'timeout.retry',
      value: `no reply from ${to}`,
      says: say`Node ${nodeSegment(ctx.self)} gets no reply from node ${nodeSegment(to)} within ${String(settings.timeout_us / 1000)} ms`,
    })
    // If the node that suggested the hop is the one that timed out, choose another hop locally.
    if (via === ctx.self || via === to) return handOn(n, counted, dead, ctx)
    askNext(n, counted, { next: via, owner: false }, via, dead, ctx)
    ctx.explain?.({ sends: say`asks node ${nodeSegment(via)} for a different next hop` })
  }

  /** Fails a query for which no next hop is left. */
  function giveUp(n: ChordState, query: Query, ctx: ChordContext): void {
    ctx.explain?.({ line: 'timeout.fail', says: say`It has no other node to try` })
    if (query.origin === ctx.self) return fail(n, query, say`The request for ${keySegment(query.key)} fails`, ctx)
    ctx.send(query.origin, { kind: 'failed', query })
    ctx.explain?.({
      sends: say`tells node ${nodeSegment(query.origin)} that the request for ${keySegment(query.key)} has failed`,
    })
  }

  /** Fails a user's operation that got no result in time. A node may have crashed while it held the query. */
  function unanswered(n: ChordState, operation: OperationId, ctx: ChordContext): void {
    if (n.unanswered?.[operation] === undefined) return
    endPatience(n, operation, ctx)
    ctx.reply(operation, { owner: null, path: [idOf(ctx)], value: null } satisfies Answer)
    ctx.announce?.({
      says: say`Node ${nodeSegment(ctx.self)} gets no result before the timeout. Another node may have crashed before it could forward the request`,
      milestone: milestones.lookupTimeout(),
    })
  }

  function failed(n: ChordState, { query, request }: Message<'failed'>, from: Id, ctx: ChordContext): void {
    const isLate = request !== undefined && endWait(n, request, ctx) === undefined
    if (isLate) return late(from, ctx)
    const k = query.do === 'join' ? `identifier ${query.key}` : keySegment(query.key)
    fail(n, query, say`Node ${nodeSegment(ctx.self)} learns that there is no route to ${k}, so its request fails`, ctx)
  }

  function fail(n: ChordState, query: Query, says: Sentence, ctx: ChordContext): void {
    if (query.do === 'join') ctx.announce?.({ says, milestone: milestones.joinFailed() })
    if (query.operation === 0) return
    endPatience(n, query.operation, ctx)
    ctx.reply(query.operation, answerOf(query, null, null))
    ctx.announce?.({ says, milestone: milestones.lookupFailed(query.key) })
  }

  /** Executes a query at the key's owner, and replies to the origin. */
  function serve(n: ChordState, query: Query, ctx: ChordContext): void {
    const k = query.key
    const old = n.keys[k]
    if (query.do === 'put') storeKeys(n, { [k]: query.value as string })
    const value = n.keys[k] ?? null
    const answer: ChordMessage = { kind: 'answer', query, owner: idOf(ctx), value }
    ctx.explain?.({
      says: say`Node ${nodeSegment(ctx.self)} ${standsFor(n, query, ctx)} ${keySegment(k)}${servedWords(query, old)}`,
    })
    if (query.origin === ctx.self) finish(n, query, answer, ctx)
    else {
      ctx.send(query.origin, answer)
      ctx.explain?.({
        sends:
          query.do === 'put'
            ? say`confirms the write to node ${nodeSegment(query.origin)}`
            : say`replies with ${callSegment(label(answer))} to node ${nodeSegment(query.origin)}, where the request started`,
      })
    }
    if (query.do !== 'put') return
    replicate(n, { [k]: query.value as string }, settings, ctx)
    passOn(n, k, settings, ctx)
  }

  function tellFinger(n: ChordState, query: Query, finger: Id, ctx: ChordContext): void {
    if (query.origin === ctx.self) return ownQueries.fingerFound(n, query, finger, ctx)
    ctx.send(query.origin, { kind: 'answer', query, owner: finger, value: null })
    ctx.explain?.({
      line: 'lookup.last',
      value: `${finger}`,
      says: say`Node ${nodeSegment(ctx.self)} finds that ${follows(finger, query)}`,
      sends: say`replies to node ${nodeSegment(query.origin)} with ${callSegment(`succ = ${finger}`)}`,
    })
  }

  function answered(n: ChordState, answer: Message<'answer'>, ctx: ChordContext): void {
    const { query, owner, value } = answer
    if (query.do === 'finger') return ownQueries.fingerFound(n, query, owner, ctx)
    ctx.explain?.({
      line: 'lookup.forward',
      value: `${owner}`,
      says: say`Node ${nodeSegment(ctx.self)} ${learned(query, owner, value)}`,
    })
    finish(n, query, answer, ctx)
  }

  function late(from: Id, ctx: ChordContext): void {
    ctx.announce?.({
      says: say`Node ${nodeSegment(ctx.self)} ignores the reply from node ${nodeSegment(from)}, because the reply arrived too late`,
      routine: true,
    })
  }

  return {
    ask,
    start,
    arrives,
    tellNext,
    toldNext,
    accepted,
    answered,
    failed,
    unanswered,
    hopTimedOut,
    late,
  }
}

function finish(n: ChordState, query: Query, answer: Message<'answer'>, ctx: ChordContext): void {
  endPatience(n, query.operation, ctx)
  ctx.reply(query.operation, answerOf(query, answer.owner, answer.value))
  ctx.announce?.({ milestone: answerMilestone(query, answer) })
}

/** The answer to a get does not tell whether the node owns the key or holds a replica. */
function answerMilestone(query: Query, { owner, value }: Message<'answer'>): Milestone {
  if (query.do === 'lookup') return milestones.findOwner(owner, hopsTo(owner, query))
  if (query.do === 'put') return milestones.store(owner, query.key)
  return value === null ? milestones.readMissing(owner, query.key) : milestones.read(owner, query.key)
}

function answerOf(query: Query, owner: Id | null, value: string | null): Answer {
  const { path, skipped, timeouts, lastTimeouts } = query
  return { owner, path, value, skipped, timeouts, lastTimeouts }
}

function notInTheRing(query: Query, ctx: ChordContext): void {
  ctx.explain?.({
    says: say`Node ${nodeSegment(ctx.self)} discards ${callSegment(queryLabel(query))}, because it has no successor yet`,
  })
}
