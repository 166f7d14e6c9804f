import type { Frame } from '../../../../engine/record/frame.ts'
import type { HdfsMessage } from '../../../../protocols/mapreduce/hdfs/messages.ts'
import type { BlockId } from '../../../../protocols/mapreduce/hdfs/state.ts'
import type { Focus } from '../../../../scene/focus.ts'
import { toldMessages } from '../../../../scene/messages.ts'

/** The block that a message is about, if it is about one. */
export function blockOf(message: unknown): BlockId | undefined {
  const { block, blocks } = message as { block?: BlockId | null; blocks?: readonly BlockId[] }
  if (typeof block === 'string') return block
  return (message as HdfsMessage).kind === 'discard' ? blocks?.[0] : undefined
}

/** So many steps back a block is looked for: heartbeats lie between. */
const FURTHEST = 500

/** The block that the event is about: that of what was just sent, of what arrived, or of the last event that had one. */
export function blockInEvent(frame: Frame<unknown>, { done }: Focus): BlockId | undefined {
  const told = toldMessages(frame).map(({ message }) => blockOf(message))
  const arrived = done?.kind === 'message' ? blockOf(done.input) : undefined
  const found = [...told, arrived].find((block) => block !== undefined)
  if (found !== undefined) return found
  for (let index = frame.cursor; index > 0 && index > frame.cursor - FURTHEST; index--) {
    const step = frame.recording.step(index)
    const block = step?.kind === 'message' ? blockOf(step.input) : undefined
    if (block !== undefined) return block
  }
  return undefined
}
