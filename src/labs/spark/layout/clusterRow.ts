import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { createMap } from '../../../engine/text/collections.ts'
import { formatSparkMessageLabel, type SparkMessage } from '../../../protocols/spark/messages.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState, sparkDriverOf } from '../../../protocols/spark/state.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  type MessageDrawingModel,
  placeMessages,
  positionAtJoinOfPolylines,
} from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { LineageLayout } from './lineageLayout.ts'

/**
 * Chooses the parts of the cluster to draw. Unless `isRequired` is set, the driver and the executors appear only if
 * they explain something: the messages of a job, a cache or a failure.
 */
export function chooseClusterParts(
  frame: Frame<SparkNodeState>,
  { showsMessages, isRequired }: { showsMessages?: boolean; isRequired: boolean },
): 'messages' | 'nodes' | 'none' {
  const { jobs } = sparkDriverOf(frame)
  const hasFailure = frame.networkPartition !== undefined || frame.addresses.some((node) => !isNodeUp(frame, node))
  const hasCache = frame.addresses.some((node) => {
    const state = frame.state(node)
    return state?.role === 'executor' && Object.keys(state.cache).length > 0
  })
  if (!isRequired && !hasFailure && !hasCache && !(showsMessages && jobs.length > 0)) return 'none'
  return showsMessages ? 'messages' : 'nodes'
}

/** Places the cards of the driver and the executors along the bottom of `area`. The messages use the space above. */
export function layOutSparkNodes(nodes: readonly Address[], area: LineageLayout['cluster']): Map<Address, PixelRect> {
  const gap = area.width / nodes.length > 160 ? 16 : 4
  const width = (area.width + gap) / nodes.length - gap
  const height = area.cardHeight
  const y = area.y + area.height - height
  return createMap(nodes, (_, index) => ({ x: area.x + index * (width + gap), y, width, height }))
}

/**
 * Routes the messages up from the sender, along a horizontal line, and down to the receiver. A message rests above the
 * executor that runs the task or stores the fetched data, so the labels of different tasks do not compete for a place.
 */
export function layOutSparkMessages(
  frame: Frame<SparkNodeState>,
  nodes: ReadonlyMap<Address, PixelRect>,
  area: PixelRect,
): MessageDrawingModel<RoundedPolyline>[] {
  const routes = visibleMessages(frame).map(({ record, look }) => {
    const message = record.message as SparkMessage
    const isFetch = message.kind === 'fetchBlocks' || message.kind === 'blocks'
    const restsAtSender = message.kind === 'blocks' || record.to === SPARK_DRIVER_ADDRESS
    const portOf = (node: Address) => {
      const { x, y, width } = nodes.get(node) as PixelRect
      return { x: x + width * (isFetch ? 0.8 : 0.4), y: y - 1 }
    }
    const [from, to] = [portOf(record.from), portOf(record.to)]
    const y = area.y + (isFetch ? 19 : 15)
    const corners = [from, { ...from, y }, { ...to, y }, to]
    const rest = { x: (restsAtSender ? from : to).x, y: Math.max(y, to.y - 28) }
    const split = restsAtSender ? 1 : 3
    const best = positionAtJoinOfPolylines([...corners.slice(0, split), rest], corners.slice(split))
    return {
      record,
      look,
      label: formatSparkMessageLabel(message),
      isData: message.kind === 'blocks',
      candidates: () => [best],
    }
  })
  return placeMessages(routes, {
    area: { left: -10, right: area.width + 10 },
  })
}
