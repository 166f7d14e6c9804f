import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { ProblemPartValue } from '../problem.ts'
import { firstNodeAtOrAfter, isPredecessorCloserThanOwner, lastNodeBefore, type PracticeRing } from './ring.ts'

/** Explains why a number cannot be the answer to a question that asks for a node. */
export function explainIfNodeNotOnRing({ bits, nodes }: PracticeRing, value: number): string | undefined {
  const size = 2 ** bits
  if (value >= size) return `The ring has no ID ${value}, because IDs wrap around from ${size - 1} to 0.`
  return nodes.includes(value) ? undefined : `The ring has no node with ID ${value}.`
}

/**
 * Recognizes the usual mistakes in finding the first node at or after `id`.
 *
 * @param name The ID with its noun, such as "key 14".
 */
export function explainWrongSuccessor(
  ring: PracticeRing,
  id: DhtId,
  name: string,
  value: ProblemPartValue,
): string | undefined {
  const owner = firstNodeAtOrAfter(ring, id)
  if (typeof value !== 'number' || value === owner) return undefined
  if (!ring.nodes.includes(value)) return explainIfNodeNotOnRing(ring, value)
  if (owner === id && value === firstNodeAtOrAfter(ring, id + 1))
    return `Node ${value} is one node too far. Node ${owner} is exactly at ${name}, and “at or after” includes that node.`
  if (value !== lastNodeBefore(ring, id)) return undefined
  if (owner < id)
    return `Node ${value} lies before ${name}. Keep going clockwise: the ring wraps around from ID ${2 ** ring.bits - 1} to ID 0.`
  return isPredecessorCloserThanOwner(ring, id)
    ? `Node ${value} is closer to ${name}, but it lies before ${name}. Always go clockwise.`
    : `Node ${value} is the predecessor of ${name}. You need the successor, which is the next node clockwise.`
}
