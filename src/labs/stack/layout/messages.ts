import type { SubprotocolEnvelope } from '../../../engine/compose/protocolPart.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { isRoutineStep } from '../../../engine/record/step.ts'
import { narratedCombinedSystemsProtocol } from '../../../narration/stack/protocol.ts'
import { interpolatePoints, type Point, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import {
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  placeMessages,
  positionAtJoinOfPolylines,
} from '../../../scene/graphics/messagePlacement.ts'
import { polylineLength, type RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import { findMachineOfNode, layerOfNode, MASTER_NODE_BY_LAYER } from '../model/layerNodes.ts'
import type { CombinedSystemsViewModel } from '../model/stackViewModel.ts'
import {
  type CombinedSystemsLayout,
  GAP_BESIDE_MACHINE_COLUMNS,
  type LayerRowLayout,
  machineCellRect,
} from './stackLayout.ts'

const MAX_LABELED_MESSAGES = 3
/** How far a message label may extend to the left of the machine columns, toward the masters, in pixels. */
const OVERHANG = 38

/**
 * Returns the path from a node to the horizontal line at `messageY`, along which messages travel. If the path starts at
 * a box above or below that line, it is shifted sideways by `offsetX`. This keeps outgoing and incoming messages apart.
 */
function connectorPath(
  { config }: CombinedSystemsViewModel,
  layout: CombinedSystemsLayout,
  node: Address,
  row: LayerRowLayout,
  messageY: number,
  offsetX: number,
): Point[] {
  const machine = findMachineOfNode(node, config)
  const nodeBox = row.nodeBoxes.find((box) => box.node === node)
  const box = machine ? machineCellRect(layout, row.layer, machine) : layout.masterPlacement === 'above' && nodeBox
  if (box) {
    const x = rectCenter(box).x + offsetX
    return [
      { x, y: messageY < box.y ? box.y + 2 : box.y + box.height - 2 },
      { x, y: messageY },
    ]
  }
  const isMaster = node === MASTER_NODE_BY_LAYER[row.layer]
  const edge = isMaster ? layout.left : layout.right
  if (nodeBox === undefined)
    return [
      { x: edge, y: row.street },
      { x: edge, y: messageY },
    ]
  const [x, y] = [edge + (isMaster ? -GAP_BESIDE_MACHINE_COLUMNS / 2 : 4), rectCenter(nodeBox).y]
  return [
    { x: isMaster ? nodeBox.x + nodeBox.width : nodeBox.x, y },
    { x, y },
    { x, y: messageY },
  ]
}

/** Yields `middle`, and then x coordinates further and further to its left and right, up to a distance of `reach`. */
function* coordinatesAround(middle: number, reach: number): Generator<number> {
  yield middle
  for (let offset = 4; offset <= reach; offset += 4) yield* [middle - offset, middle + offset]
}

/** Lays out the messages in flight, with the most important message last. */
export function layOutCombinedSystemsMessages(
  model: CombinedSystemsViewModel,
  layout: CombinedSystemsLayout,
  showsHeartbeats: boolean,
): MessageDrawingModel<RoundedPolyline>[] {
  const { frame } = model
  let labelCount = 0
  const routes = messagesByImportance(frame).flatMap(
    ({ record, look }): MessageWithCandidatePositions<RoundedPolyline>[] => {
      const arrival = frame.recording.step(record.endStep)
      const small = look.tone === 'waiting' && (arrival === undefined || isRoutineStep(arrival))
      if (small && !showsHeartbeats) return []
      // The message travels along a horizontal line below the sender's row or the receiver's row, whichever is higher.
      const rowOf = (node: Address) => layout.rows[layerOfNode(node, record.message)]
      const { from, to } = record
      // The client already looks up its next word, which would seem to belong to the finished request on screen.
      if (model.isAtKeyStep && model.active.layer === 'quorum' && model.request?.answer && rowOf(to).layer === 'chord')
        return []
      const messageY = Math.min(rowOf(from).street, rowOf(to).street)
      const out = connectorPath(model, layout, from, rowOf(from), messageY, -10)
      const into = connectorPath(model, layout, to, rowOf(to), messageY, 10).reverse()
      const [start, end] = [out.at(-1), into[0]] as [Point, Point]
      if (polylineLength([...out, ...into]) < 0.01) return []
      const isFirstLabel = !small && labelCount++ === 0
      function* candidates(isDot: boolean) {
        // A label must stay between its sender and its receiver. Only the most important label may move further
        // to find free space.
        const reach = isFirstLabel ? layout.right : Math.abs(end.x - start.x) / 2
        const xs = isDot
          ? [0.7, 0.5, 0.3].map((t) => interpolatePoints(start, end, t).x)
          : coordinatesAround((start.x + end.x) / 2, reach)
        for (const x of xs) yield positionAtJoinOfPolylines([...out, { x, y: start.y }], into)
      }
      const label = narratedCombinedSystemsProtocol.label(record.message as SubprotocolEnvelope)
      // Mark the end of the horizontal line as an obstacle, so that labels do not cover the arrowhead.
      return [{ record, look, small, label, candidates, obstacles: [rectCenteredAt(end, 18)] }]
    },
  )
  return placeMessages(routes, {
    area: { left: layout.left - OVERHANG - 2, right: layout.right + 2 },
    maxLabels: layout.masterPlacement === 'beside' ? MAX_LABELED_MESSAGES : 0,
    maxLabelLength: 25,
  })
}
