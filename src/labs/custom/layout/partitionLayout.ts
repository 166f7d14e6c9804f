import { areSeparatedByPartition, type NetworkPartition } from '../../../engine/network/partition.ts'
import { distance, interpolatePoints, type Point } from '../../../scene/graphics/geometry.ts'
import type { CustomProtocolFigureLayout } from './nodeBoxes.ts'

type Segment = readonly [Point, Point]

/** Keeps the part of a segment where the linear function `excess` is at most 0. */
function clipSegment(segment: Segment | undefined, excess: (point: Point) => number): Segment | undefined {
  if (segment === undefined) return undefined
  const [start, end] = segment
  const [atStart, atEnd] = [excess(start), excess(end)]
  if (atStart > 0 === atEnd > 0) return atStart > 0 ? undefined : segment
  const crossing = interpolatePoints(start, end, atStart / (atStart - atEnd))
  return atStart > 0 ? [crossing, end] : [start, crossing]
}

/**
 * Returns the border between the sides of a network partition. It consists of the edges of the nodes' Voronoi diagram
 * that lie between two separated nodes, so it works for any arrangement of the nodes.
 */
export function layOutNetworkPartitionBorder(
  partition: NetworkPartition | undefined,
  { nodes, network }: CustomProtocolFigureLayout,
): Segment[] {
  const pairs = nodes.flatMap((a, index) => nodes.slice(index + 1).map((b) => [a, b] as const))
  return pairs.flatMap(([a, b]) => {
    if (!areSeparatedByPartition(partition, a.node, b.node)) return []
    const middle = interpolatePoints(a, b, 0.5)
    const reach = (network.width + network.height) / distance(a, b)
    const endAt = (scale: number) => ({ x: middle.x - scale * (b.y - a.y), y: middle.y + scale * (b.x - a.x) })
    const limits: ((point: Point) => number)[] = [
      ({ x }) => network.x - x,
      ({ x }) => x - network.x - network.width,
      ({ y }) => network.y - y,
      ({ y }) => y - network.y - network.height,
      ...nodes
        .filter((other) => other !== a && other !== b)
        .map((other) => (point: Point) => distance(point, a) ** 2 - distance(point, other) ** 2),
    ]
    const edge = limits.reduce<Segment | undefined>(clipSegment, [endAt(-reach), endAt(reach)])
    return edge && distance(...edge) > 1 ? [edge] : []
  })
}
