import type { Frame } from '../../../engine/record/frame.ts'
import type { HdfsMessage } from '../../../protocols/hdfs/messages.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { messagesMentionedInNarration } from '../../../scene/visibleMessages.ts'
import { findInRecentSteps } from '../../mapreduce/recordingScans.ts'

/** Returns the block that a message concerns, if any. */
export function blockIdOfMessage(message: unknown): BlockId | undefined {
  const { block, blocks } = message as { block?: BlockId | null; blocks?: readonly BlockId[] }
  if (typeof block === 'string') return block
  return (message as HdfsMessage).kind === 'discard' ? blocks?.[0] : undefined
}

/**
 * Returns the block of the current event. That is the first block found in the messages that the narration mentions, in
 * the message just delivered, or in the messages of earlier steps.
 */
export function findBlockOfCurrentEvent(frame: Frame<MapReduceState>): BlockId | undefined {
  const narrated = messagesMentionedInNarration(frame).map(({ message }) => blockIdOfMessage(message))
  return (
    narrated.find((block) => block !== undefined) ??
    findInRecentSteps(frame, ({ kind, input }) => (kind === 'message' ? blockIdOfMessage(input) : undefined))
  )
}
