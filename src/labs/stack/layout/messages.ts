import type { PartEnvelope } from '../../../engine/compose/protocolPart.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { isRoutineStep, type MessageRecord } from '../../../engine/record/step.ts'
import { stackProtocol } from '../../../protocols/stack/protocol.ts'
import { MESSAGE_CAPSULE_SIZE } from '../../../scene/graphics/capsulePlacement.ts'
import { fitText } from '../../../scene/graphics/fitText.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import { STACK_LAYER_MASTERS, stackLayerOfNode, stackMachineOfNode } from '../model/layerNodes.ts'
import type { StackViewModel } from '../model/stackViewModel.ts'
import { COLUMN_GUTTER, type StackLayerRow, type StackLayout, stackCellRect, stackRectCenterX } from './stackLayout.ts'

/** Scales capsules to the font size of the figure, so that they fit between two rows. */
export const STACK_CAPSULE_ZOOM = 13 / 15
const MAX_LABELED_MESSAGES = 3
/** The distance that a capsule may extend beyond the columns toward the masters. */
const OVERHANG = 38

/**
 * Returns the path from a node to a horizontal message line. At a cell, the path is offset from the center by
 * `offsetX`, so that outgoing and incoming messages use separate lines.
 */
function connectorPath(
  { config }: StackViewModel,
  layout: StackLayout,
  node: Address,
  row: StackLayerRow,
  messageY: number,
  offsetX: number,
): Point[] {
  const machine = stackMachineOfNode(node, config)
  const nodeBox = row.nodeBoxes.find((box) => box.node === node)
  const box = machine ? stackCellRect(layout, row.layer, machine) : layout.masterPlacement === 'above' && nodeBox
  if (box) {
    const x = stackRectCenterX(box) + offsetX
    return [
      { x, y: messageY < box.y ? box.y + 2 : box.y + box.height - 2 },
      { x, y: messageY },
    ]
  }
  const isMaster = node === STACK_LAYER_MASTERS[row.layer]
  const edge = isMaster ? layout.left : layout.right
  if (nodeBox === undefined)
    return [
      { x: edge, y: row.street },
      { x: edge, y: messageY },
    ]
  const [x, y] = [edge + (isMaster ? -COLUMN_GUTTER / 2 : 4), nodeBox.y + nodeBox.height / 2]
  return [
    { x: isMaster ? nodeBox.x + nodeBox.width : nodeBox.x, y },
    { x, y },
    { x, y: messageY },
  ]
}

/** Returns the paths at both ends of a message. The message travels along the line below the upper of its two rows. */
function connectorPathsOf(
  model: StackViewModel,
  layout: StackLayout,
  { from, to, message }: MessageRecord,
): [Point[], Point[]] {
  const [a, b] = [layout.rows[stackLayerOfNode(from, message)], layout.rows[stackLayerOfNode(to, message)]]
  const messageY = Math.min(a.street, b.street)
  return [
    connectorPath(model, layout, from, a, messageY, -10),
    connectorPath(model, layout, to, b, messageY, 10).reverse(),
  ]
}

interface CapsulePosition extends Point {
  readonly width: number
}

/**
 * Finds the free position nearest to the middle of a message's path that keeps the arrowhead visible. Only the first
 * capsule may lie beyond the ends of its path.
 */
function findCapsulePosition(
  width: number,
  start: Point,
  end: Point,
  { left, right }: StackLayout,
  placed: readonly CapsulePosition[],
): CapsulePosition | undefined {
  const middle = (start.x + end.x) / 2
  const reach = placed.length === 0 ? right : Math.abs(end.x - middle)
  const obstacles = [...placed, { ...end, width: 10 }].filter(({ y }) => y === start.y)
  const [x] = Array.from(
    { length: (right - left + OVERHANG - width) / 4 },
    (_, i) => left - OVERHANG + width / 2 + 4 * i,
  )
    .filter(
      (at) =>
        Math.abs(at - middle) <= reach &&
        obstacles.every((obstacle) => Math.abs(obstacle.x - at) > (obstacle.width + width) / 2 + 6),
    )
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
  return x === undefined ? undefined : { x, y: start.y, width }
}

const lengthOf = (corners: readonly Point[]) =>
  corners.reduce((sum, at, i) => sum + distance(corners[i - 1] ?? at, at), 0)

/** Lays out the messages in flight, with the most important message last. */
export function layOutStackMessages(
  model: StackViewModel,
  layout: StackLayout,
  showsHeartbeats: boolean,
): DrawnMessage<RoundedPolyline>[] {
  const { frame } = model
  const placed: CapsulePosition[] = []
  return visibleMessages(frame)
    .sort((a, b) => byMessageImportance(a.look, b.look))
    .flatMap(({ record, look }) => {
      const arrival = frame.recording.step(record.endStep)
      const isQuiet = look.tone === 'waiting' && (arrival === undefined || isRoutineStep(arrival))
      if (isQuiet && !showsHeartbeats) return []
      const label = fitText(stackProtocol.label(record.message as PartEnvelope), 190, 15)
      const width = (label.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding) * STACK_CAPSULE_ZOOM
      const [out, into] = connectorPathsOf(model, layout, record)
      const [start, end] = [out.at(-1), into[0]] as [Point, Point]
      const hasLabel = layout.masterPlacement === 'beside' && !isQuiet && placed.length < MAX_LABELED_MESSAGES
      const position = hasLabel
        ? findCapsulePosition(width + (look.tone === 'lost' ? 16 : 0), start, end, layout, placed)
        : undefined
      if (position) placed.push(position)
      const behind = [...out, position ?? { x: start.x + 0.7 * (end.x - start.x), y: start.y }]
      const corners = [...behind, ...into].filter((at, i, all) => i === 0 || distance(all[i - 1] as Point, at) > 0.01)
      return corners.length < 2
        ? []
        : {
            ...look,
            id: record.id,
            label,
            width,
            small: !position,
            curve: { corners },
            rest: lengthOf(behind) / lengthOf(corners),
          }
    })
    .reverse()
}
