import {
  callSegment,
  changeSegment,
  errorSegment,
  keySegment,
  nodeSegment,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import { type Answer, NO_ANSWER } from '../../dht/answers.ts'
import type { Id } from '../../dht/identifiers.ts'
import { idOf } from '../../dht/requests.ts'
import { answerMilestone } from '../answerMilestone.ts'
import { errandLabel, type Message, type PeerContext } from '../messages.ts'
import { type Errand, expect, type Item, NONE, release, store } from '../peer.ts'
import { me, nodesInShort, nodesInWords } from '../words.ts'
import { type Candidate, type Chore, type KademliaState, nearestKnown, nearestOf, type Search, xor } from './buckets.ts'

/** Returns the k closest candidates of a lookup that have not timed out. */
export const bestOf = ({ candidates }: Search, k: number): Candidate[] =>
  candidates.filter(({ status }) => status !== 'silent').slice(0, k)

/** Whether a lookup is background maintenance, which the user does not need to watch. */
export const isUpkeep = ({ errand }: Search): boolean => errand.do === 'refresh' || errand.do === 'republish'

export const searchOf = (n: KademliaState, number: number): Search | undefined =>
  n.underWay?.find((one) => one.number === number)

const idsOf = (candidates: readonly Candidate[]): Id[] => candidates.map(({ id }) => id)

/**
 * Starts `n.lookup(key)`. This function and the other lookup steps return the lookup if it has finished, and otherwise
 * undefined.
 */
export function beginSearch(
  n: KademliaState,
  errand: Errand,
  chore: Chore | undefined,
  ctx: PeerContext,
): Search | undefined {
  const self = idOf(ctx)
  // A node that looks for contacts is not a candidate itself. A node that looks for a key may be among the closest
  // nodes.
  const seeksOthers = errand.do === 'join' || errand.do === 'refresh'
  const candidates: Candidate[] = seeksOthers ? [] : [{ id: self, via: self, status: 'answered' }]
  // A lookup is identified by the number of its first request.
  const search = heardOf(
    { number: (n.requests ?? 0) + 1, errand, chore, candidates },
    nearestKnown(n, self, errand.key),
    self,
  )
  const own = errand.do === 'get' ? n.keys[errand.key] : undefined
  if (own !== undefined) return end(n, search, self, own.value, ctx)
  ctx.explain?.({ line: 'lookup.best', value: nodesInShort(idsOf(bestOf(search, n.rules.k))) })
  return advance(n, search, ctx)
}

function heardOf(search: Search, ids: readonly Id[], via: Id): Search {
  const { candidates, errand } = search
  const fresh = ids
    .filter((id) => !candidates.some((one) => one.id === id))
    .map((id): Candidate => ({ id, via, status: 'heard' }))
  if (fresh.length === 0) return search
  return {
    ...search,
    candidates: [...candidates, ...fresh].sort((a, b) => xor(a.id, errand.key) - xor(b.id, errand.key)),
  }
}

function marked(search: Search, ids: readonly Id[], status: Candidate['status']): Search {
  return {
    ...search,
    candidates: search.candidates.map((one) => (ids.includes(one.id) ? { ...one, status } : one)),
  }
}

function keep(n: KademliaState, number: number, ...search: Search[]): undefined {
  n.underWay = Object.freeze([...(n.underWay ?? NONE).filter((one) => one.number !== number), ...search])
}

function advance(n: KademliaState, search: Search, ctx: PeerContext): Search | undefined {
  const { errand, number, candidates } = search
  const best = bestOf(search, n.rules.k)
  if (best.every(({ status }) => status === 'answered')) {
    return errand.item === undefined
      ? end(n, search, best[0]?.id, null, ctx)
      : storeAt(n, search, idsOf(best), errand.item, ctx)
  }
  const free = n.rules.alpha - candidates.filter(({ status }) => status === 'asked').length
  const next = idsOf(best.filter(({ status }) => status === 'heard').slice(0, free))
  const kind = errand.do === 'get' ? 'find_value' : 'find_node'
  for (const id of next)
    ctx.send(id, {
      kind,
      key: errand.key,
      isUpkeep: isUpkeep(search),
      request: expect(n, id, { for: 'find', search: number }, ctx),
    })
  if (next.length === 0) ctx.explain?.({ line: 'lookup.while', value: 'waiting' })
  else
    ctx.explain?.({
      line: 'lookup.ask',
      value: nodesInShort(next),
      sends: say`sends ${callSegment(`${kind.toUpperCase()}(${errand.key})`)} to the next closest ${next.length === 1 ? 'candidate' : 'candidates'}, ${nodesInWords(next)}`,
    })
  return keep(n, number, marked(search, next, 'asked'))
}

export function findAnswered(
  n: KademliaState,
  search: Search,
  message: Message<'nodes' | 'value'>,
  from: Id,
  ctx: PeerContext,
): Search | undefined {
  if (message.kind === 'value') {
    const read = message.value
    n.waiting = Object.freeze(
      n.waiting?.map((one) => (one.for === 'find' && one.search === search.number ? { ...one, read } : one)),
    )
    return end(n, search, from, read, ctx)
  }
  const merged = heardOf(marked(search, [from], 'answered'), message.nodes, from)
  if (ctx.explain !== undefined) {
    const best = bestOf(merged, n.rules.k)
    const nearer = idsOf(best.filter(({ via }) => via === from))
    ctx.explain({
      line: 'lookup.merge',
      value: nodesInShort(idsOf(best)),
      says:
        nearer.length === 0
          ? say`${me(ctx)} finds no closer nodes in the reply from node ${nodeSegment(from)}`
          : say`${me(ctx)} learns about ${nodesInWords(nearer)} from node ${nodeSegment(from)}`,
    })
  }
  return advance(n, merged, ctx)
}

/** Marks a candidate as unresponsive. Contacts that were not among the k closest can take its place. */
export function findTimedOut(n: KademliaState, search: Search, silent: Id, ctx: PeerContext): Search | undefined {
  const without = marked(search, [silent], 'silent')
  return advance(n, heardOf(without, nearestKnown(n, idOf(ctx), search.errand.key, silentIn(without)), idOf(ctx)), ctx)
}

const silentIn = ({ candidates }: Search): Id[] => idsOf(candidates.filter(({ status }) => status === 'silent'))

function storeAt(
  n: KademliaState,
  search: Search,
  nearest: readonly Id[],
  item: Item,
  ctx: PeerContext,
): Search | undefined {
  const { errand, number } = search
  const others = nearest.filter((id) => id !== ctx.self)
  const keepsOne = others.length < nearest.length
  if ((keepsOne || errand.key in n.keys) && store(n, errand.key, item))
    ctx.explain?.({ says: say`${me(ctx)} ${changeSegment('stores')} a replica of ${keySegment(errand.key)}` })
  for (const id of others)
    ctx.send(id, {
      kind: 'store',
      key: errand.key,
      item,
      request: expect(n, id, { for: 'store', search: number }, ctx),
    })
  if (others.length > 0)
    ctx.explain?.({
      line: 'put.send',
      value: nodesInShort(nearest),
      sends: say`sends ${callSegment(`STORE(${errand.key})`)} to ${nodesInWords(others)}, which ${others.length === 1 ? 'is among the' : 'are'} closest to the key`,
    })
  return storeEnded(n, search, keepsOne ? [idOf(ctx)] : NONE, ctx)
}

/** Handles the end of a STORE request. `holders` are the nodes that confirmed it, and is empty after a timeout. */
export function storeEnded(
  n: KademliaState,
  search: Search,
  holders: readonly Id[],
  ctx: PeerContext,
): Search | undefined {
  const { errand, number } = search
  const stored = [...(search.stored ?? NONE), ...holders]
  if (n.waiting?.some((one) => one.for === 'store' && one.search === number))
    return keep(n, number, { ...search, stored })
  // Delete the local replica once k closer nodes have the key. In the paper, such a replica expires instead.
  const isSurplus = stored.length === n.rules.k && !stored.includes(idOf(ctx))
  if (isSurplus && release(n, errand)) ctx.explain?.({ says: say`It ${changeSegment('deletes its own replica')}` })
  return end(n, search, nearestOf(stored, errand.key, 1)[0], null, ctx)
}

function end(n: KademliaState, search: Search, owner: Id | undefined, value: string | null, ctx: PeerContext): Search {
  const { errand, number } = search
  keep(n, number)
  if (errand.operation === undefined) return search
  const answer: Answer =
    owner === undefined
      ? NO_ANSWER
      : { owner, value, path: referralsTo(owner, search, idOf(ctx)), timeouts: silentIn(search).length }
  ctx.reply(errand.operation, answer)
  ctx.announce?.({
    line: 'lookup.return',
    value: value ?? `${owner ?? 'nobody'}`,
    says: outcome(errand, answer, ctx),
    milestone: answerMilestone(errand, answer),
  })
  return search
}

function outcome(errand: Errand, { owner, value }: Answer, ctx: PeerContext): Sentence {
  if (owner === null) return say`${me(ctx)} reports that ${callSegment(errandLabel(errand))} ${errorSegment('failed')}`
  if (value !== null)
    return say`${me(ctx)} receives the value ${value} for ${keySegment(errand.key)} from node ${nodeSegment(owner)}`
  return say`${errand.do === 'get' ? 'No value was found' : 'The lookup is complete'}: node ${nodeSegment(owner)} is closest to ${keySegment(errand.key)}`
}

/** Returns the chain of referrals from the searching node to a candidate. Each hop in it is one round trip. */
function referralsTo(id: Id, search: Search, self: Id): Id[] {
  if (id === self) return [self]
  const { via } = search.candidates.find((one) => one.id === id) as Candidate
  return [...referralsTo(via, search, self), id]
}
