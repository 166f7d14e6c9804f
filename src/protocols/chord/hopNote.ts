import {
  callSegment,
  keySegment,
  nodeSegment,
  type Sentence,
  type SentenceSegment,
  say,
} from '../../engine/kernel/role.ts'
import { type Id, inOpen } from '../dht/identifiers.ts'
import type { Hop } from '../dht/walk.ts'
import { fingerNote } from './fingerNote.ts'
import { type ChordState, type Query, queryLabel, type Routing } from './messages.ts'
import type { ChordContext } from './requests.ts'

/** The inputs to the choice of a hop, other than the node's state and the query. */
export interface Choice {
  /** Whether the next node is only asked for the following hop (iterative lookup) instead of receiving the query. */
  readonly asks: boolean
  /** The nodes that did not answer. */
  readonly dead: readonly Id[]
  readonly routing: Routing
}

/** Narrates which node a query goes to next, and why. */
export function explainHop(
  n: Readonly<ChordState>,
  query: Query,
  { next, owner }: Hop,
  { asks, dead, routing }: Choice,
  ctx: ChordContext,
): void {
  if (ctx.explain === undefined) return
  const self = ctx.self as Id
  const k = query.key
  // After a timeout, the effective successor is the first one that has not failed.
  const successor = owner && dead.length > 0 ? next : (n.successor as Id)
  const procedure = query.do === 'join' ? 'find' : 'lookup'
  ctx.explain({ line: `${procedure}.if`, value: `${k} ∈ (${self}, ${successor}]`, outcome: owner })
  const isOwn = query.do === 'finger' || query.do === 'join'
  if (owner && isOwn) return
  if (!owner) explainClosest(n, query, next, { dead, routing }, ctx)
  const sought: SentenceSegment = isOwn ? `identifier ${k}` : keySegment(k)
  const verb = query.path.length > 1 ? 'forwards' : 'sends'
  ctx.explain({
    line: owner ? 'lookup.last' : `${procedure}.forward`,
    value: owner ? `${next}` : `${next}.${procedure === 'find' ? 'find_successor' : procedure}(${k})`,
    // fix_fingers has already narrated which identifier it looks up.
    ...(query.do === 'finger' && query.origin === self ? {} : { says: reason() }),
    sends: asks
      ? say`asks node ${nodeSegment(next)} for the next hop`
      : say`${verb} ${callSegment(queryLabel(query))} to node ${nodeSegment(next)}${owner && dead.length === 0 ? ', the key’s owner' : ''}`,
  })

  function reason(): Sentence {
    // After a timeout, the sentence has already named this node.
    if (dead.length > 0)
      return owner || routing === 'successor'
        ? say`It tries its next successor`
        : say`It tries the next closest preceding node`
    const subject = say`Node ${nodeSegment(self)}`
    if (owner)
      return say`${subject} finds that ${sought} lies between itself and its successor, node ${nodeSegment(next)}`
    if (routing === 'successor')
      return say`${subject} finds that ${sought} lies beyond its successor, node ${nodeSegment(next)}`
    return say`${subject} finds that its closest preceding node for ${sought} is ${closestWords(n, next)}`
  }
}

/** Describes a next hop and the pointer that it comes from: "node 20 (finger 6)" or "node 96 (its successor)". */
export function closestWords(n: Readonly<ChordState>, next: Id): Sentence {
  if (next === n.successor) return say`node ${nodeSegment(next)} (its successor)`
  const i = n.fingers.lastIndexOf(next)
  return i < 0 ? say`node ${nodeSegment(next)} (from its successor list)` : say`node ${nodeSegment(next)} (finger ${i})`
}

/**
 * Annotates the lines of `closest_preceding_node` with each distinct finger that it tested, farthest first, and the
 * result of the test. Nodes that did not answer are skipped. The successor counts as the first finger, even if the node
 * has no table yet.
 */
export function explainClosest(
  { fingers, successor }: Readonly<ChordState>,
  query: Query,
  next: Id,
  { dead, routing }: Pick<Choice, 'dead' | 'routing'>,
  ctx: ChordContext,
): void {
  if (ctx.explain === undefined) return
  if (routing === 'successor') {
    if (query.routing !== undefined) ctx.explain({ line: 'lookup.successor', value: `n′ = ${next}` })
    return
  }
  const self = ctx.self as Id
  ctx.explain({ line: 'lookup.closest', value: `n′ = ${next}` })
  let stopped: number | undefined
  for (let i = fingers.length - 1; i >= 0 && stopped === undefined; i--) {
    const finger = fingers[i] as Id
    if (finger === fingers[i + 1]) continue
    const isDead = dead.includes(finger)
    const outcome = !isDead && inOpen(finger, self, query.key)
    const value = isDead ? `${finger} is alive` : `${finger} ∈ (${self}, ${query.key})`
    if (outcome) stopped = i
    const candidate = { node: finger, key: query.key, isDead }
    ctx.explain(fingerNote({ line: 'closest.if', value, outcome, candidate }))
  }
  if (stopped !== undefined)
    ctx.explain(fingerNote({ line: 'closest.for', value: `i = ${stopped}`, fingerIndex: stopped }))
  if (stopped === undefined && next === successor) {
    const value = `${next} ∈ (${self}, ${query.key})`
    const candidate = { node: next, key: query.key, isDead: false }
    ctx.explain(fingerNote({ line: 'closest.if', value, outcome: true, candidate }))
  }
  const byFinger = next === successor || (stopped !== undefined && fingers[stopped] === next)
  ctx.explain({ line: byFinger ? 'closest.return' : 'closest.list', value: `${next}` })
}
