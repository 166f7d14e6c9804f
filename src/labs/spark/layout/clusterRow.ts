import { sum } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatSparkMessageLabel, type SparkMessage } from '../../../protocols/spark/messages.ts'
import type { SparkNodeState } from '../../../protocols/spark/state.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type BezierCurve, clamp, type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type MessageDrawingModel,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'

const NODE_HEIGHT = 26
const MAX_LABELS = 3

/** Spreads the driver and the executors along the bottom of `area`. */
export function layOutSparkNodes(nodes: readonly Address[], area: PixelRect): Map<Address, PixelRect> {
  const maxWidth = area.width / nodes.length - 4
  const widths = nodes.map((node) => clamp(estimateTextWidth(String(node), 13) + 18, NODE_HEIGHT, maxWidth))
  const gap = (area.width - 8 - sum(widths)) / Math.max(1, nodes.length - 1)
  let x = area.x + 4 - gap
  return new Map(
    nodes.map((node, index) => {
      const width = widths[index] as number
      x += gap + width
      return [node, { x: x - width, y: area.y + area.height - NODE_HEIGHT - 3, width, height: NODE_HEIGHT }]
    }),
  )
}

/** Places the messages on arcs above the nodes. */
export function layOutSparkMessages(
  frame: Frame<SparkNodeState>,
  nodes: ReadonlyMap<Address, PixelRect>,
  area: PixelRect,
): MessageDrawingModel[] {
  const routes = visibleMessages(frame).map(({ record, look }) => {
    const [sender, receiver] = [nodes.get(record.from), nodes.get(record.to)] as [PixelRect, PixelRect]
    const side = Math.sign(receiver.x - sender.x)
    const from = { x: rectCenter(sender).x + (side * sender.width) / 2, y: sender.y + 6 }
    const to = { x: rectCenter(receiver).x - (side * receiver.width) / 2, y: receiver.y + 6 }
    // A long arc must clear the nodes that it passes.
    const isLong = Math.abs(frame.addresses.indexOf(record.from) - frame.addresses.indexOf(record.to)) > 1
    const y = isLong ? area.y + 7 : from.y + 6
    const reach = Math.min(40, Math.abs(to.x - from.x) / 3) * side
    const curve: BezierCurve = { from, control: { x: from.x + reach, y }, control2: { x: to.x - reach, y }, to }
    const message = record.message as SparkMessage
    return {
      record,
      look,
      label: formatSparkMessageLabel(message),
      isData: message.kind === 'blocks',
      candidates: () => candidatePositionsAlongPaths([curve]),
    }
  })
  return placeMessages(routes, {
    obstacles: [...nodes.values()],
    area: { left: 0, right: area.width },
    maxLabels: MAX_LABELS,
  })
}
