import type { ThreadsMessage } from '../../../protocols/threads/state.ts'
import { formatThreadsMessage } from '../../../protocols/threads/words.ts'
import { MESSAGE_CAPSULE_SIZE } from '../../../scene/capsules.ts'
import { visibleMessages } from '../../../scene/messages.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import type { Picture } from '../picture.ts'
import { type Plan, type Spot, wayBetween } from './plan.ts'

/** Lays out the messages in flight, in screen pixels. */
export function capsulesOf({ frame }: Picture, { nodes }: Plan, zoom: number): DrawnMessage[] {
  const onScreen = (name: string): Spot => {
    const { x, y, width, height } = nodes.get(name) as Spot
    return { x: x * zoom, y: y * zoom, width: width * zoom, height: height * zoom }
  }
  return visibleMessages(frame).map(({ record: { id, from, to, message }, look }) => {
    const words = formatThreadsMessage(message as ThreadsMessage)
    const width = (words.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding) * zoom
    return {
      ...look,
      id,
      label: words,
      width,
      rest: 0.5,
      curve: wayBetween(onScreen(from as string), onScreen(to as string)),
    }
  })
}
