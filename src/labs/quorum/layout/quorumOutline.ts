import { distance, formatSvgPoint, interpolatePoints, type Point } from '../../../scene/graphics/geometry.ts'
import { QUORUM_OUTLINE_HALF_WIDTH_RATIOS, quorumOutlinePadding } from './outlinePadding.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The outline around a quorum of replicas in a row: its SVG path and its outer edges. */
export type QuorumOutline = NonNullable<ReturnType<typeof layOutQuorumOutline>>

/** The height of the narrow band with which an outline passes a replica that is not in the quorum. */
const CORRIDOR = 11
const CORNER = 18

/**
 * Returns an outline around the members of a quorum, or undefined if it has none. The outline bypasses non-members with
 * a narrow band: above them for the write quorum, and below them for the read quorum.
 */
export function layOutQuorumOutline(
  kind: 'write' | 'read',
  row: readonly Point[],
  isMember: (index: number) => boolean,
  { radius, spacing, below: name, zoom, low }: Pick<QuorumStageLayout, 'radius' | 'spacing' | 'below' | 'zoom' | 'low'>,
) {
  const ranges = findConsecutiveIndexRanges(row.length, isMember)
  const first = row[0]
  if (first === undefined || ranges.length === 0) return undefined
  const { above, below } = quorumOutlinePadding(low)[kind]
  const half = spacing * QUORUM_OUTLINE_HALF_WIDTH_RATIOS[kind]
  const top = first.y - radius - above * zoom
  const bottom = first.y + radius + name + below * zoom
  const spans = ranges.map(([from, to]) => ({
    left: (row[from] as Point).x - half,
    right: (row[to] as Point).x + half,
  }))
  const left = spans[0]?.left as number
  const right = spans.at(-1)?.right as number
  const corner = Math.min(CORNER * zoom, half / 2)
  const [straight, dipping] = kind === 'write' ? [top, bottom] : [bottom, top]
  const corridor = straight + (kind === 'write' ? CORRIDOR : -CORRIDOR) * zoom
  // One long edge of the outline is straight. The opposite edge goes around each range of members. Between two ranges,
  // it comes close to the straight edge (y = `corridor`), so that the non-members stay outside.
  const edge = spans
    .toReversed()
    .flatMap((span) => [
      { x: span.right, y: corridor },
      { x: span.right, y: dipping },
      { x: span.left, y: dipping },
      { x: span.left, y: corridor },
    ])
    .slice(1, -1)
  const points = [{ x: left, y: straight }, { x: right, y: straight }, ...edge]
  return { path: roundedPolygonPath(points, corner), left, right, top, bottom }
}

/** Returns the first and last index of each unbroken range of members. Members 0, 1 and 3 give [0, 1] and [3, 3]. */
export function findConsecutiveIndexRanges(count: number, isMember: (index: number) => boolean): [number, number][] {
  const ranges: [number, number][] = []
  for (let i = 0; i < count; i++) {
    if (!isMember(i)) continue
    const last = ranges.at(-1)
    if (last !== undefined && last[1] === i - 1) last[1] = i
    else ranges.push([i, i])
  }
  return ranges
}

/** Returns a closed SVG path through the points, with corners rounded as far as space allows. */
function roundedPolygonPath(points: readonly Point[], radius: number): string {
  const parts = points.map((point, i) => {
    const before = points.at(i - 1) as Point
    const after = points[(i + 1) % points.length] as Point
    const start = pointToward(point, before, radius)
    return `${i === 0 ? 'M' : 'L'}${formatSvgPoint(start)}Q${formatSvgPoint(point)} ${formatSvgPoint(pointToward(point, after, radius))}`
  })
  return `${parts.join('')}Z`
}

/** Returns the point `by` pixels from `from` toward `to`, but no further than the midpoint. */
function pointToward(from: Point, to: Point, by: number): Point {
  const length = distance(from, to)
  return interpolatePoints(from, to, length === 0 ? 0 : Math.min(0.5, by / length))
}
