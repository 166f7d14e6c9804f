import type { Frame } from '../../../engine/record/frame.ts'
import type { HdfsMessage } from '../../../protocols/hdfs/messages.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { messagesMentionedInNarration } from '../../../scene/visibleMessages.ts'

/** Returns the block that a message concerns, if any. */
export function blockIdOfMessage(message: unknown): BlockId | undefined {
  const { block, blocks } = message as { block?: BlockId | null; blocks?: readonly BlockId[] }
  if (typeof block === 'string') return block
  return (message as HdfsMessage).kind === 'discard' ? blocks?.[0] : undefined
}

/** How many steps to search backward for a block. Many heartbeats can lie between two relevant steps. */
const MAX_LOOKBACK_STEPS = 500

/**
 * Returns the block of the current event. It checks the messages just sent, then the message just delivered, then
 * earlier steps.
 */
export function findBlockOfCurrentEvent(
  frame: Frame<MapReduceState>,
  { lastStep }: DisplayedStepDetails,
): BlockId | undefined {
  const narrated = messagesMentionedInNarration(frame).map(({ message }) => blockIdOfMessage(message))
  const arrived = lastStep?.kind === 'message' ? blockIdOfMessage(lastStep.input) : undefined
  const found = [...narrated, arrived].find((block) => block !== undefined)
  if (found !== undefined) return found
  for (let index = frame.cursor; index > 0 && index > frame.cursor - MAX_LOOKBACK_STEPS; index--) {
    const step = frame.recording.step(index)
    const block = step?.kind === 'message' ? blockIdOfMessage(step.input) : undefined
    if (block !== undefined) return block
  }
  return undefined
}
