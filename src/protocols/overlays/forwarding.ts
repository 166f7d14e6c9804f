import { callSegment, changeSegment, errorSegment, keySegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { ListingProcedure } from '../../engine/run/protocol.ts'
import { type Answer, NO_ANSWER } from '../dht/answers.ts'
import type { Id } from '../dht/identifiers.ts'
import { endWait, idOf } from '../dht/requests.ts'
import type { Hop } from '../dht/walk.ts'
import { procedure } from '../listing.ts'
import { answerMilestone } from './answerMilestone.ts'
import { errandLabel, label, type Message, type OverlayMessage, type PeerContext } from './messages.ts'
import { milestones } from './milestones.ts'
import { type Errand, expect, NONE, type Peer, type Query, release, store, storedKeys, type Waiting } from './peer.ts'
import { runs } from './rules.ts'
import { inSilence, keysInWords, me, tellLate } from './words.ts'

/** The protocol-specific part of recursive routing, in which nodes forward a query hop by hop. */
export interface Forwarder<S> {
  /**
   * Chooses and narrates the next hop. The hop has `owner` set if the query has arrived. Returns null if there is no
   * route.
   */
  chooseNextHop(n: S, query: Query, ctx: PeerContext): Hop | null
  /** Handles a query that has reached its destination. */
  deliver(n: S, query: Query, ctx: PeerContext): void
}

/**
 * The origin waits this many hop timeouts for the answer. Even the longest route, around a one-dimensional CAN, takes
 * less time.
 */
const PATIENCE = 2000

/**
 * The last pseudocode lines of `route`. These lines and the two procedures below are the same in CAN, Pastry and
 * Tapestry.
 */
export const FORWARD_LINES = { forward: 'next.route(key, msg)', retry: 'if next times out: try another node' }
export const DELIVER: ListingProcedure = procedure('deliver', 'n.deliver(key, msg)', {
  serve: 'store or read the key',
  answer: 'reply to the origin of msg',
})

export const ANSWERED: ListingProcedure = procedure('answered', 'on reply (key, owner, value)', {
  return: 'return owner and value',
  drop: 'delete a key that was handed over',
})

/** Starts routing a request from this node. */
export function setOut<S extends Peer>(by: Forwarder<S>, n: S, errand: Errand, ctx: PeerContext): void {
  route(by, n, queryOf(n, errand, NONE, ctx), ctx)
}

/**
 * A joining node asks a member to route a query to the joining node's own ID. The query lists that ID as dead, because
 * routing tables may still contain it from an earlier membership.
 */
export function askToJoin(n: Peer, via: Id, ctx: PeerContext): void {
  const query = queryOf(n, { do: 'join', key: idOf(ctx) }, [idOf(ctx)], ctx)
  ctx.send(via, { kind: 'route', query, request: expect(n, via, { for: 'hop', query }, ctx) })
  ctx.announce?.({
    line: 'join.ask',
    value: `via ${via}`,
    says: say`${me(ctx)} runs join()`,
    sends: say`sends ${callSegment(errandLabel(query.errand))} to node ${nodeSegment(via)}, the only member that it knows`,
    milestone: milestones.sendJoin(idOf(ctx), via),
  })
}

function queryOf(n: Peer, errand: Errand, dead: readonly Id[], ctx: PeerContext): Query {
  const origin = idOf(ctx)
  return {
    errand,
    origin,
    request: expect(n, origin, { for: 'answer', errand }, ctx, PATIENCE),
    path: NONE,
    dead,
  }
}

function route<S extends Peer>(by: Forwarder<S>, n: S, query: Query, ctx: PeerContext): void {
  const hop = by.chooseNextHop(n, query, ctx)
  if (hop === null) return respond(n, query, NO_ANSWER, ctx)
  if (hop.owner) return by.deliver(n, query, ctx)
  const request = expect(n, hop.next, { for: 'hop', query }, ctx)
  ctx.send(hop.next, { kind: 'route', query: { ...query, path: [...query.path, idOf(ctx)] }, request })
  ctx.explain?.({
    line: 'route.forward',
    value: `to ${hop.next}`,
    sends: say`forwards ${callSegment(errandLabel(query.errand))} to node ${nodeSegment(hop.next)}`,
  })
}

/** Stores or reads the key at the query's destination, and replies to the origin. */
export function serve(n: Peer, query: Query, ctx: PeerContext): void {
  const { errand } = query
  if (errand.item !== undefined && store(n, errand.key, errand.item)) {
    ctx.explain?.({
      line: 'deliver.serve',
      value: errand.item.value,
      says: say`It ${changeSegment('stores the value')}`,
    })
  }
  const value = errand.do === 'get' ? (n.keys[errand.key]?.value ?? null) : null
  if (errand.do === 'get') ctx.explain?.({ line: 'deliver.serve', value: value ?? 'nil' })
  respond(n, query, { owner: idOf(ctx), value }, ctx)
}

function respond(
  n: Peer,
  { origin, request, path, dead }: Query,
  { owner, value }: Pick<Answer, 'owner' | 'value'>,
  ctx: PeerContext,
): void {
  const message: Message<'answer'> = {
    kind: 'answer',
    answer: { owner, value, path: [...path, idOf(ctx)], timeouts: dead.length },
    request,
  }
  if (origin === ctx.self) return answered(n, message, origin, ctx)
  ctx.send(origin, message)
  ctx.explain?.({
    line: owner === null ? undefined : 'deliver.answer',
    sends: say`sends ${callSegment(label(message))} to node ${nodeSegment(origin)}`,
  })
}

function answered(n: Peer, { answer, request }: Message<'answer'>, from: Id, ctx: PeerContext): void {
  const waiting = endWait(n, request, ctx)
  if (waiting?.for === 'answer') finish(n, waiting.errand, answer, ctx)
  else if (from !== ctx.self) tellLate(from, 'answered.return', ctx)
}

function finish(n: Peer, errand: Errand, answer: Answer, ctx: PeerContext): void {
  const { owner } = answer
  if (errand.operation !== undefined) {
    ctx.reply(errand.operation, answer)
    ctx.announce?.({ milestone: answerMilestone(errand, answer) })
  }
  if (owner === null)
    return ctx.explain?.({
      line: 'route.retry',
      says: say`${me(ctx)} reports that ${callSegment(errandLabel(errand))} ${errorSegment('failed')}`,
    })
  if (owner === ctx.self && errand.do !== 'get') return
  ctx.explain?.({
    line: 'answered.return',
    value: `${owner}`,
    says: say`${me(ctx)} learns that node ${nodeSegment(owner)} ${learned(errand, answer)} ${keySegment(errand.key)}`,
  })
  if (errand.do === 'move' && release(n, errand))
    ctx.explain?.({ line: 'answered.drop', says: say`It ${changeSegment('deletes the key')} from its own store` })
}

function learned({ do: verb, item }: Errand, { value }: Answer): string {
  if (verb === 'get') return value === null ? 'has no value for' : `has the value ${value} for`
  if (verb === 'lookup') return 'is responsible for'
  return item === undefined ? 'is the root of' : 'stores'
}

/** Sends keys to their owners. The node keeps each key until the owner confirms that it has arrived. */
export function moveKeys<S extends Peer>(
  by: Forwarder<S>,
  n: S,
  isForeign: (key: Id) => boolean,
  ctx: PeerContext,
): void {
  const moving = new Set(n.waiting?.map((one) => one.for === 'answer' && one.errand.do === 'move' && one.errand.key))
  const foreign = storedKeys(n).filter((one) => isForeign(one) && !moving.has(one))
  for (const one of foreign) setOut(by, n, { do: 'move', key: one, item: n.keys[one] }, inSilence(ctx))
  if (foreign.length > 0) ctx.explain?.({ sends: say`hands over ${keysInWords(foreign)}` })
}

/** Handles `route`, `ack` and `answer` messages, and ignores all others. */
export function forward<S extends Peer>(
  by: Forwarder<S>,
  n: S,
  message: OverlayMessage,
  from: Id,
  ctx: PeerContext,
): void {
  switch (message.kind) {
    case 'route':
      ctx.send(from, { kind: 'ack', request: message.request })
      return route(by, n, message.query, ctx)
    case 'ack':
      endWait(n, message.request, ctx)
      return ctx.announce?.({
        line: 'route.forward',
        says: say`${me(ctx)} receives an acknowledgment from node ${nodeSegment(from)}, so it knows that the request has arrived`,
        routine: true,
      })
    case 'answer':
      return answered(n, message, from, ctx)
  }
}

/** Handles the timeout of a hop or of a whole query. Timeouts do not change routing tables; only repair does. */
export function queryTimedOut<S extends Peer>(by: Forwarder<S>, n: S, waiting: Waiting, ctx: PeerContext): void {
  if (waiting.for === 'answer') {
    ctx.explain?.({ says: say`No reply arrives before the timeout` })
    finish(n, waiting.errand, NO_ANSWER, ctx)
  }
  if (waiting.for !== 'hop') return
  const query = { ...waiting.query, dead: [...waiting.query.dead, waiting.to] }
  ctx.announce?.({
    line: 'route.retry',
    value: `${waiting.to} timed out`,
    says: say`The request to node ${nodeSegment(waiting.to)} ${errorSegment('times out')}`,
    milestone: milestones.hopTimeout(waiting.to),
  })
  const isOwnJoin = query.errand.do === 'join' && query.origin === ctx.self
  if (!isOwnJoin && runs(n.rules, 'route.retry')) route(by, n, query, ctx)
  else respond(n, query, NO_ANSWER, ctx)
}
