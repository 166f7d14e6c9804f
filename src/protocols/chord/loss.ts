import { type Address, node, type Sentence, say } from '../../engine/kernel/role.ts'
import type { ChordMessage } from './messages.ts'

/**
 * What the loss of a message means to its sender: a lookup of the lecture's Chord has no timeouts (slide 13), so
 * nobody finds out. With a successor list (slide 30) requests carry a number, and their senders wait for an answer.
 */
export function lossMeans(message: ChordMessage, from: Address): Sentence | undefined {
  const isForUser = message.kind === 'query' && message.query.operation !== 0
  if (!isForUser || message.request !== undefined) return undefined
  return say`Without successor lists, this protocol has no timeouts, so node ${node(from)} will not retry`
}
