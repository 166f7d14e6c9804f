import type { MessageId } from '../../../engine/kernel/instruction.ts'
import { useMessagePosition } from '../../../ui/stage/AnimatedMessages.tsx'

interface MessageFollowerProps {
  id: MessageId
  /** The message's position between two steps, in 0..1. */
  rest: number
  draw: (position: number) => void
}

/**
 * Moves the shapes before it with a message. A thumbnail leaves it out, because the animation and the clock belong to
 * the open run.
 */
export function MessageFollower({ id, rest, draw }: MessageFollowerProps) {
  useMessagePosition({ id, rest }, undefined, draw)
  return null
}
