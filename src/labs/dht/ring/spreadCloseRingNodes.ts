import { POINTER_SPACE, spreadRingIds } from '../../../scene/graphics/ringSpread.ts'
import { measureRingNodeLabel } from './ringLabels.ts'
import { ACTIVE_NODE_SCALE, fullRingNodeRadius, idFitsInsideNode } from './ringNodes.ts'
import type { SizedRingLayout } from './ringSizes.ts'

/**
 * As shares of the ring: if all nodes lie within `maxSpan`, they are drawn across `drawnSpan`, with at most `maxGap`
 * between neighbors.
 */
const CLUSTER = { maxSpan: 1 / 4, drawnSpan: 3 / 4, maxGap: 1 / 6 } as const
/** With more nodes, the wider gaps would distort the whole ring. */
const MAX_SPREAD_NODES = 16

/**
 * Stretches the ring between close nodes, until their circles, their labels and a pointer between them fit. Nodes that
 * all lie in one corner of the ring also get the space that the rest of the ring does not use.
 *
 * @param nodes all nodes of the run, so that no node moves when another joins.
 */
export function spreadCloseRingNodes<Layout extends SizedRingLayout>(ring: Layout, nodes: readonly number[]): Layout {
  if (ring.lettered || nodes.length === 0 || nodes.length > MAX_SPREAD_NODES) return ring
  const { size } = ring
  const ids = nodes.toSorted((a, b) => a - b)
  const layout = { ...ring, largestNodeId: ids.at(-1) as number }
  const radius = fullRingNodeRadius(layout)
  const label = idFitsInsideNode(layout, radius, ids.length)
    ? 0
    : measureRingNodeLabel(layout, layout.largestNodeId).width
  const width = Math.max(2 * ACTIVE_NODE_SCALE * radius + POINTER_SPACE, label)
  const isCluster = ids.some((id, i) => ((ids.at(i - 1) as number) - id + size) % size <= CLUSTER.maxSpan * size)
  const inCluster = isCluster ? Math.min(CLUSTER.maxGap, CLUSTER.drawnSpan / (ids.length - 1)) : 0
  const share = Math.max(width / (2 * Math.PI * ring.radius), inCluster)
  return { ...layout, spread: spreadRingIds(new Map(ids.map((id) => [id, share])), size) }
}
