import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage } from '../../../protocols/quorum/messages.ts'

/**
 * An index of a recording's messages by operation. `sorted` is the number of messages indexed so far. The index stores
 * positions instead of records, because a record may be replaced when its message arrives or is lost.
 */
interface Index {
  sorted: number
  /** Messages that replicas exchange on their own belong to no operation, so their key is undefined. */
  readonly byOperation: Map<OperationId | undefined, number[]>
}

/** A recording grows while it is being made, so only its new messages are indexed. */
const indices = new WeakMap<readonly MessageRecord[], Index>()

/** Returns the messages that an operation has sent up to this frame, in sending order. */
export function messagesOfQuorumOperation(frame: Frame<unknown>, operation: OperationId): readonly MessageRecord[] {
  const { messages } = frame.recording
  const index: Index = indices.get(messages) ?? { sorted: 0, byOperation: new Map() }
  indices.set(messages, index)
  for (; index.sorted < messages.length; index.sorted++) {
    const record = messages[index.sorted] as MessageRecord
    const { operation: of } = record.message as QuorumMessage
    const known = index.byOperation.get(of)
    if (known === undefined) index.byOperation.set(of, [index.sorted])
    else known.push(index.sorted)
  }
  const positions = index.byOperation.get(operation) ?? []
  return positions
    .map((position) => messages[position] as MessageRecord)
    .filter(({ sentStep }) => sentStep <= frame.cursor)
}
