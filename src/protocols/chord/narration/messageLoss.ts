import { type Address, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import type { ChordMessage } from '../messages.ts'

/**
 * Explains that a lost query will not be retried, because the lecture's Chord has no timeouts (slide 13). Returns
 * undefined with successor lists (slide 30), where requests are numbered and their senders wait for a reply.
 */
export function explainChordMessageLoss(message: ChordMessage, from: Address): Sentence | undefined {
  const isForUser = message.kind === 'query' && message.query.operation !== 0
  if (!isForUser || message.request !== undefined) return undefined
  return say`Without successor lists, this protocol has no timeouts, so node ${nodeSegment(from)} will not retry`
}
