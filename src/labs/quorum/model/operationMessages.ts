import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { createAppendOnlyListIndexer } from './growingIndex.ts'
import type { QuorumMessageRecord } from './typedFrame.ts'

const indexByOperation = createAppendOnlyListIndexer(({ message }: QuorumMessageRecord) => message.operation)

/** Returns the messages that an operation has sent up to this frame, in sending order. */
export function messagesOfQuorumOperation(frame: Frame, operation: OperationId): QuorumMessageRecord[] {
  const messages = frame.recording.messages as readonly QuorumMessageRecord[]
  return (indexByOperation(messages).get(operation) ?? [])
    .map((position) => messages[position] as QuorumMessageRecord)
    .filter(({ sentStep }) => sentStep <= frame.cursor)
}
