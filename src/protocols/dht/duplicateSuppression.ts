import type { Role } from '../../engine/kernel/role.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import type { DhtFact } from './facts.ts'
import type { DhtContext } from './forwardingContext.ts'
import { createDelegatingContext } from './forwardingContext.ts'
import type { DhtId } from './identifiers.ts'

/** A message with an optional sequence number, counted from 1 for each pair of sender and receiver. */
export interface MessageWithSequenceNumber {
  readonly sequence?: number
}

/** The sequence numbers received from one sender: all up to `highest`, except the `missing` ones. */
interface ReceivedSequences {
  readonly highest: number
  readonly missing: readonly number[]
}

/** The state that duplicate suppression adds to a node, for each peer. */
export interface SequenceNumberState {
  sentSequences?: Record<DhtId, number>
  receivedSequences?: Record<DhtId, ReceivedSequences>
}

/** The state fields that hold sequence numbers. The page treats them as bookkeeping, not as part of the algorithm. */
export const SEQUENCE_NUMBER_FIELDS: readonly (keyof SequenceNumberState)[] = ['sentSequences', 'receivedSequences']

const NOTHING_RECEIVED: ReceivedSequences = { highest: 0, missing: [] }

/**
 * Wraps a node's handlers (its role), so that the node numbers its messages and discards duplicates. Without this, a
 * node would forward both copies of a duplicated request. The network could duplicate each copy again, so the number of
 * copies would grow exponentially with the length of the path.
 *
 * @param isRelayed whether a message may be forwarded over many hops. Only these messages are numbered.
 */
export function withDuplicateSuppression<S extends SequenceNumberState, M extends MessageWithSequenceNumber, T, C, F>(
  role: Role<S, M, T, C, F | DhtFact>,
  isRelayed: (message: M) => boolean,
): Role<S, M, T, C, F | DhtFact> {
  type Context = DhtContext<M, T, F | DhtFact>
  const withSequenceNumbers = (n: S, ctx: Context): Context => ({
    ...createDelegatingContext(ctx),
    send: (to, message) =>
      ctx.send(to, isRelayed(message) ? { ...message, sequence: nextSequence(n, to as DhtId) } : message),
  })
  return {
    onMessage(n, message, from: DhtId, ctx: Context) {
      if (message.sequence === undefined || acceptSequence(n, from, message.sequence))
        role.onMessage(n, message, from, withSequenceNumbers(n, ctx))
      else ctx.note?.({ kind: 'duplicateDiscarded', from })
    },
    onTimer: (n, timer, ctx: Context) => role.onTimer(n, timer, withSequenceNumbers(n, ctx)),
    onCommand: (n, command, ctx: Context) => role.onCommand(n, command, withSequenceNumbers(n, ctx)),
    onRecover: (n, ctx: Context) => role.onRecover?.(n, withSequenceNumbers(n, ctx)),
  }
}

function nextSequence(n: SequenceNumberState, to: DhtId): number {
  n.sentSequences ??= {}
  const sequence = (n.sentSequences[to] ?? 0) + 1
  n.sentSequences[to] = sequence
  return sequence
}

/** Whether a node has already received the message with this sequence number. */
export function hasReceivedSequenceNumber(n: SequenceNumberState, from: DhtId, sequence: number): boolean {
  const { highest, missing } = n.receivedSequences?.[from] ?? NOTHING_RECEIVED
  return sequence <= highest && !missing.includes(sequence)
}

/** Records a sequence number. Returns false if it has been received before. */
function acceptSequence(n: SequenceNumberState, from: DhtId, sequence: number): boolean {
  if (hasReceivedSequenceNumber(n, from, sequence)) return false
  const { highest, missing } = n.receivedSequences?.[from] ?? NOTHING_RECEIVED
  const stillMissing = withoutItem(missing, sequence)
  for (let skipped = highest + 1; skipped < sequence; skipped++) stillMissing.push(skipped)
  n.receivedSequences ??= {}
  n.receivedSequences[from] = Object.freeze({
    highest: Math.max(highest, sequence),
    missing: Object.freeze(stillMissing),
  })
  return true
}
