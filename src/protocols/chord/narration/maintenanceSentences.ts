import { changedValueInSentence, nodeInSentence, type Sentence, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { formatSuccessorList } from '../messages.ts'

/**
 * Returns the reason for a pointer change, such as ", because 50 lies between 44 and 58". Returns an empty string in a
 * ring of one node, where the interval is the whole ring.
 */
export function formatIdBetweenReason(id: DhtId, from: DhtId, to: DhtId): string {
  return from === to || id === from ? '' : `, because ${id} lies between ${from} and ${to}`
}

/** Why stabilize() keeps the successor, whose predecessor is `x`. */
export function explainUnchangedSuccessor(x: DhtId | null, self: DhtId, isBetween: boolean): string {
  if (x === null) return ', because that node has no predecessor'
  if (x === self) return `, because that node’s predecessor is already node ${self}`
  return isBetween ? `, although node ${x} lies between them` : `, because node ${x} does not lie between them`
}

/** Describes a node's reply to stabilize(), such as "replies to node 50 that its predecessor is node 44". */
export function describePredecessorReply(
  self: DhtId,
  to: DhtId,
  predecessor: DhtId | null,
  successors: readonly DhtId[] | undefined,
): Sentence {
  const receiver = to === self ? say`itself` : say`node ${nodeInSentence(to)}`
  const list = successors ? `, and sends ${formatSuccessorList(successors)} from its successor list` : ''
  if (predecessor === null) return say`replies to ${receiver} that it has no predecessor${list}`
  return say`replies to ${receiver} that its predecessor is node ${nodeInSentence(predecessor)}${list}`
}

export function describeNewPredecessor(self: DhtId, old: DhtId | null, next: DhtId, isOldDead: boolean): Sentence {
  if (old === null)
    return say`Node ${nodeInSentence(self)} has no predecessor when node ${nodeInSentence(next)} notifies it, so it ${changedValueInSentence(`sets its predecessor to node ${next}`)}`
  const fromTo = changedValueInSentence(`from ${old} to ${next}`)
  if (isOldDead) return say`It marks that node dead and changes its predecessor ${fromTo}`
  return say`Node ${nodeInSentence(self)} changes its predecessor ${fromTo}${formatIdBetweenReason(next, old, self)}`
}
