import { changeSegment, nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { Id } from '../dht/identifiers.ts'
import { formatList } from './messages.ts'

/** The reason for a pointer change. It is empty in a ring of one node, where the interval is the whole ring. */
export function becauseBetween(id: Id, from: Id, to: Id): string {
  return from === to || id === from ? '' : `, because ${id} lies between ${from} and ${to}`
}

/** Why stabilize() keeps the successor, whose predecessor is `x`. */
export function whySuccessorStays(x: Id | null, self: Id, isBetween: boolean): string {
  if (x === null) return ', because that node has no predecessor'
  if (x === self) return `, because that node’s predecessor is already node ${self}`
  return isBetween ? `, although node ${x} lies between them` : `, because node ${x} does not lie between them`
}

/** The `sends` clause of a reply to stabilize(). */
export function describePredecessorReply(
  self: Id,
  to: Id,
  predecessor: Id | null,
  successors: readonly Id[] | undefined,
): Sentence {
  const receiver = to === self ? say`itself` : say`node ${nodeSegment(to)}`
  const list = successors ? `, and sends its successor list ${formatList(successors)}` : ''
  if (predecessor === null) return say`replies to ${receiver} that it has no predecessor${list}`
  return say`replies to ${receiver} that its predecessor is node ${nodeSegment(predecessor)}${list}`
}

export function describeNewPredecessor(self: Id, old: Id | null, next: Id, isOldDead: boolean): Sentence {
  if (old === null)
    return say`Node ${nodeSegment(self)} has no predecessor when node ${nodeSegment(next)} notifies it, so it ${changeSegment(`sets its predecessor to node ${next}`)}`
  const fromTo = changeSegment(`from ${old} to ${next}`)
  if (isOldDead) return say`It marks that node dead and changes its predecessor ${fromTo}`
  return say`Node ${nodeSegment(self)} changes its predecessor ${fromTo}${becauseBetween(next, old, self)}`
}
