import type { ThreadsMessage } from '../../../protocols/threads/state.ts'
import { formatThreadsMessage } from '../../../protocols/threads/text.ts'
import { MESSAGE_CAPSULE_SIZE } from '../../../scene/graphics/capsulePlacement.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import { type ThreadsLayout, type ThreadsShapeBounds, threadsConnectorPath } from './threadsLayout.ts'

/** Lays out the messages in flight, in screen pixels. */
export function layOutThreadMessages(
  { frame }: ThreadsViewModel,
  { nodes }: ThreadsLayout,
  zoom: number,
): DrawnMessage[] {
  const onScreen = (name: string): ThreadsShapeBounds => {
    const { x, y, width, height } = nodes.get(name) as ThreadsShapeBounds
    return { x: x * zoom, y: y * zoom, width: width * zoom, height: height * zoom }
  }
  return visibleMessages(frame).map(({ record: { id, from, to, message }, look }) => {
    const text = formatThreadsMessage(message as ThreadsMessage)
    const width = (text.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding) * zoom
    return {
      ...look,
      id,
      label: text,
      width,
      rest: 0.5,
      curve: threadsConnectorPath(onScreen(from as string), onScreen(to as string)),
    }
  })
}
