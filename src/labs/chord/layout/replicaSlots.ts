import { cross, max, range, sort } from 'd3-array'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { distance, distanceToRect, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import { ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { ACTIVE_NODE_SCALE, fullRingNodeRadius, MAX_ACTIVE_DOT_RADIUS } from '../../dht/ring/ringNodes.ts'
import { isOffRingAndInBounds } from './captionPlacement.ts'
import type { RingNodeShape } from './nodeShapes.ts'
import type { RingViewport } from './ringViewport.ts'

/** The marks that the keys beside the nodes must not cover. */
export interface RingAroundReplicas {
  readonly viewport: Pick<RingViewport, 'layout'>
  readonly nodes: readonly RingNodeShape[]
  readonly names: readonly PixelRect[]
  readonly newcomer?: Pick<RingNodeShape, 'at' | 'radius' | 'label'> | undefined
  readonly messages: readonly Parameters<typeof getMessageRectBetweenSteps>[0][]
  readonly replicaScale?: number
}

/** The place of one key beside a node. */
export interface ReplicaSlot {
  /** The center of the diamond. */
  readonly at: Point
  /** The side of the diamond on which the key's label appears, facing away from the ring. */
  readonly side: 'left' | 'right'
  /** The area of the diamond and the label. */
  readonly rect: PixelRect
}

/** The distances from a diamond's center to its corners and to its label. */
export const REPLICA_MARK = { radius: 5.5, labelOffset: 8.5 } as const
/** In widths of a slot, away from the ring. The small shift gets a key past the end of a neighbor's label. */
const COLUMNS = [0, 0.2, -1, 1] as const
/** The distance between two keys of a node. */
const ROW_HEIGHT = 17
/** The places of a node's first key, best first: outside (1) or inside (-1) the ring, and the distance from its circle. */
const ANCHORS = [
  [1, 16],
  [1, 10],
  [-1, 16],
  [-1, 24],
] as const
/**
 * A node counts as being on the left or right side of the ring if its vertical distance from the center is below this
 * fraction of the radius. Its keys are then centered beside it. Other nodes stack their keys away from the ring.
 */
const SIDE_ZONE = 0.68

/**
 * Finds up to `counts[i]` slots beside the `i`-th node, each wide enough for any of the labels. The nodes take turns, so
 * that a node with many keys leaves space for its neighbor's first key.
 */
export function placeReplicaSlots(
  { viewport: { layout }, nodes, names, newcomer, messages, replicaScale = 1 }: RingAroundReplicas,
  counts: readonly number[],
  labels: readonly string[],
): ReplicaSlot[][] {
  const { centre, radius, sizes } = layout
  const textWidth = max(labels, (label) => estimateTextWidth(label, sizes.smallText)) ?? 0
  const inset = replicaScale * (REPLICA_MARK.radius + 1)
  const width = inset + replicaScale * (REPLICA_MARK.labelOffset + textWidth + 1)
  const height = Math.min(ROW_HEIGHT - 0.5, replicaScale * sizes.smallText)
  const activeRadius = ACTIVE_NODE_SCALE * fullRingNodeRadius(layout)
  const circles = newcomer ? [...nodes, newcomer] : nodes
  const placer = new LabelPlacer([
    ...names,
    ...circles.flatMap(({ label }) => label ?? []),
    ...messages.map((message) => getMessageRectBetweenSteps(message)),
  ])

  /** Yields the slots outside the ring, best first, and then those inside it. */
  function* listCandidates({ id, at: node }: RingNodeShape, count: number) {
    const isAtSide = Math.abs(node.y - centre.y) < SIDE_ZONE * radius
    const firstRow = isAtSide && count % 2 === 0 ? 0.5 : 0
    for (const [direction, gap] of ANCHORS) {
      const anchor = ringPointAtId(layout, id, direction * (activeRadius + gap))
      const away = node.x < centre.x ? -direction : direction
      const cells = cross(range(firstRow - 3, 4), COLUMNS)
      for (const [row, column] of sort(cells, ([row, column]) => Math.abs(row) + 4 * Math.ceil(Math.abs(column)))) {
        // The column behind the first one is its mirror image, so that its diamonds stay close to the node.
        const isLeft = away < 0 !== column < 0
        const x = anchor.x + away * column * (column < 0 ? 2 * inset + 2 : width + 2)
        const at = { x, y: anchor.y + row * ROW_HEIGHT }
        const rect = { x: isLeft ? x + inset - width : x - inset, y: at.y - height / 2, width, height }
        yield { ...rect, slot: { at, side: isLeft ? 'left' : 'right', rect } as const }
      }
    }
  }

  const slots = nodes.map((): ReplicaSlot[] => [])
  for (const round of range(max(counts) ?? 0))
    for (const [i, node] of nodes.entries()) {
      const count = counts[i] as number
      if (round >= count || slots[i]?.length !== round) continue
      // A key that is closer to another node would seem to be stored there.
      const isBesideNode = ({ at, rect }: ReplicaSlot) =>
        circles.every(
          (other) =>
            distanceToRect(other.at, rect) > (other.radius > MAX_ACTIVE_DOT_RADIUS ? activeRadius : other.radius) &&
            (other.radius <= MAX_ACTIVE_DOT_RADIUS || distance(at, other.at) >= distance(at, node.at)),
        )
      const placed = placer.place(
        listCandidates(node, count),
        ({ slot }) => isOffRingAndInBounds(layout, slot.rect) && isBesideNode(slot),
      )
      if (placed) slots[i]?.push(placed.slot)
    }
  return slots.map((ofNode) => sort(ofNode, ({ at }) => at.y))
}
