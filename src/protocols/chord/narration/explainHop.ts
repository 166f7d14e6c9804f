import {
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  type Sentence,
  type SentenceSegment,
  say,
} from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import { type ChordQuery, type ChordRoutingMethod, type ChordState, chordQueryLabel } from '../messages.ts'
import type { ChordContext } from '../node/requests.ts'
import { formatFingerHopInterval, isAllowedFingerHop } from '../node/routing.ts'
import type { ChordSettings } from '../settings.ts'
import { asFingerTableExplanation } from './fingerNote.ts'

type FingerConventions = Pick<ChordSettings, 'fingerRule' | 'firstFinger'>

/** The inputs to the choice of a hop, other than the node's state and the query. */
export interface HopChoiceInputs extends FingerConventions {
  /**
   * True in an iterative lookup: the sender keeps the query, and only asks the next node which node to contact after
   * it.
   */
  readonly asks: boolean
  /** The nodes that did not answer. */
  readonly dead: readonly DhtId[]
  readonly routing: ChordRoutingMethod
}

/** Narrates which node a query goes to next, and why. */
export function explainChordHop(
  n: Readonly<ChordState>,
  query: ChordQuery,
  { next, owner }: DhtNextHop,
  inputs: HopChoiceInputs,
  ctx: ChordContext,
): void {
  if (ctx.explain === undefined) return
  const { asks, dead, routing } = inputs
  const self = ctx.self as DhtId
  const k = query.key
  // After a timeout, the effective successor is the first one that has not failed.
  const successor = owner && dead.length > 0 ? next : (n.successor as DhtId)
  const procedure = query.do === 'join' ? 'find' : 'lookup'
  ctx.explain({ line: `${procedure}.if`, value: `${k} ∈ (${self}, ${successor}]`, outcome: owner })
  const isInternal = query.do === 'finger' || query.do === 'join'
  if (owner && isInternal) return
  if (!owner) explainClosestPrecedingNode(n, query, next, inputs, ctx)
  const sought: SentenceSegment = isInternal ? `identifier ${k}` : keyInSentence(k)
  const verb = query.path.length > 1 ? 'forwards' : 'sends'
  ctx.explain({
    line: owner ? 'lookup.last' : `${procedure}.forward`,
    value: owner ? `${next}` : `${next}.${procedure === 'find' ? 'find_successor' : procedure}(${k})`,
    // A finger lookup needs no reason at its first node, because fix_fingers has already written a sentence for this
    // step.
    ...(query.do === 'finger' && query.origin === self ? {} : { says: reason() }),
    sends: asks
      ? say`asks node ${nodeInSentence(next)} for the next hop`
      : say`${verb} ${messageInSentence(chordQueryLabel(query))} to node ${nodeInSentence(next)}${owner && dead.length === 0 ? ', the key’s owner' : ''}`,
  })

  function reason(): Sentence {
    // After a timeout, the previous sentence of this step has already named the current node, so this sentence starts
    // with "It".
    if (dead.length > 0)
      return owner || routing === 'successor'
        ? say`It tries its next successor`
        : say`It tries the next closest preceding node`
    const subject = say`Node ${nodeInSentence(self)}`
    if (owner)
      return say`${subject} finds that ${sought} lies between itself and its successor, node ${nodeInSentence(next)}`
    if (routing === 'successor')
      return say`${subject} finds that ${sought} lies beyond its successor, node ${nodeInSentence(next)}`
    return say`${subject} finds that ${describeFingerChoice(n, sought, next, inputs)}`
  }
}

/** Says which node the finger rule selects for `sought`, a key or an identifier. */
export function describeFingerChoice(
  n: Readonly<ChordState>,
  sought: SentenceSegment,
  next: DhtId,
  { fingerRule, firstFinger }: FingerConventions,
): Sentence {
  const hop = describeNextHop(n, next, firstFinger)
  return fingerRule === 'atMostKey'
    ? say`the closest node that it knows at or before ${sought} is ${hop}`
    : say`its closest preceding node for ${sought} is ${hop}`
}

/** Describes a next hop and the pointer that it comes from: "node 20 (finger 6)" or "node 96 (its successor)". */
export function describeNextHop(n: Readonly<ChordState>, next: DhtId, firstFinger: number): Sentence {
  if (next === n.successor) return say`node ${nodeInSentence(next)} (its successor)`
  const i = n.fingers.lastIndexOf(next)
  return i < 0
    ? say`node ${nodeInSentence(next)} (from its successor list)`
    : say`node ${nodeInSentence(next)} (finger ${i + firstFinger})`
}

/**
 * Annotates the pseudocode of `closest_preceding_node` with the fingers that it tested, farthest first, and with the
 * result of each test. A finger that did not answer fails its test. If no finger passes, the successor is shown as the
 * last one tested.
 */
export function explainClosestPrecedingNode(
  { fingers, successor }: Readonly<ChordState>,
  query: ChordQuery,
  next: DhtId,
  { dead, routing, fingerRule, firstFinger }: Omit<HopChoiceInputs, 'asks'>,
  ctx: ChordContext,
): void {
  if (ctx.explain === undefined) return
  if (routing === 'successor') {
    if (query.routing !== undefined) ctx.explain({ line: 'lookup.successor', value: `n′ = ${next}` })
    return
  }
  const self = ctx.self as DhtId
  ctx.explain({ line: 'lookup.closest', value: `n′ = ${next}` })
  const interval = formatFingerHopInterval(self, query.key, fingerRule)
  let stopped: number | undefined
  let previous: DhtId | undefined
  for (let i = fingers.length - 1; i >= 0 && stopped === undefined; i--) {
    const finger = fingers[i] as DhtId
    if (finger === previous) continue
    previous = finger
    const isDead = dead.length > 0 && dead.includes(finger)
    const outcome = !isDead && isAllowedFingerHop(finger, self, query.key, fingerRule)
    const value = isDead ? `${finger} is alive` : `${finger} ∈ ${interval}`
    if (outcome) stopped = i
    const candidate = { node: finger, key: query.key, isDead }
    ctx.explain(asFingerTableExplanation({ line: 'closest.if', value, outcome, candidate, interval }))
  }
  if (stopped !== undefined)
    ctx.explain(
      asFingerTableExplanation({ line: 'closest.for', value: `i = ${stopped + firstFinger}`, fingerIndex: stopped }),
    )
  if (stopped === undefined && next === successor) {
    const value = `${next} ∈ ${interval}`
    const candidate = { node: next, key: query.key, isDead: false }
    ctx.explain(asFingerTableExplanation({ line: 'closest.if', value, outcome: true, candidate, interval }))
  }
  const byFinger = next === successor || (stopped !== undefined && fingers[stopped] === next)
  ctx.explain({ line: byFinger ? 'closest.return' : 'closest.list', value: `${next}` })
}
