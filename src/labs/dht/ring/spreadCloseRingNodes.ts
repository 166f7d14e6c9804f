import type { RingSpread } from '../../../scene/graphics/ringGeometry.ts'

/** As a share of the ring: closer neighbors would leave no space for an arrow between them. */
const MIN_NODE_GAP = 1 / 22
/**
 * As shares of the ring: if all nodes lie within `maxSpan`, they are drawn across `drawnSpan`, with at most `maxGap`
 * between neighbors.
 */
const CLUSTER = { maxSpan: 1 / 4, drawnSpan: 3 / 4, maxGap: 1 / 6 } as const
/** With more nodes, the wider gaps would distort the whole ring. */
const MAX_SPREAD_NODES = 16
/** As a share of the ring: a node that moves further than this changes the apparent key ranges. */
const MAX_UNLABELED_SHIFT = 1 / 12
const RELAXATION_ROUNDS = 200

const gapAfter = (positions: readonly number[], i: number, circumference: number) =>
  (positions[i + 1] ?? (positions[0] as number) + circumference) - (positions[i] as number)

/** Pushes ascending positions apart until neighbors are about `minGap` apart, or as far as the circle allows. */
export function spreadAroundCircle(wanted: readonly number[], minGap: number, circumference: number) {
  const gap = Math.min(minGap, circumference / wanted.length)
  let positions = wanted
  for (let round = 0; round < RELAXATION_ROUNDS; round++) {
    const pushes = positions.map((_, i, all) => Math.max(0, gap - gapAfter(all, i, circumference)) / 2)
    positions = positions.map((position, i) => position - (pushes[i] as number) + (pushes.at(i - 1) as number))
  }
  return positions
}

/**
 * Stretches the ring between nodes with nearly equal identifiers, so that their circles and arrows stay readable.
 * Nodes that all lie in one corner of the ring also get the space that the rest of the ring does not use.
 * Returns undefined if the ring can be drawn to scale.
 */
export function spreadCloseRingNodes(nodes: readonly number[], size: number): RingSpread | undefined {
  const ids = nodes.toSorted((a, b) => a - b)
  if (ids.length > MAX_SPREAD_NODES) return undefined
  const gaps = ids.map((_, i) => gapAfter(ids, i, size))
  const widest = Math.max(...gaps)
  const isCluster = size - widest <= CLUSTER.maxSpan * size
  const minGap = size * (isCluster ? Math.min(CLUSTER.maxGap, CLUSTER.drawnSpan / (ids.length - 1)) : MIN_NODE_GAP)
  if (gaps.every((gap) => gap >= minGap)) return undefined
  const positions = spreadAroundCircle(ids, minGap, size)
  const aroundZero = (values: readonly number[]) =>
    [-2, -1, 0, 1, 2].flatMap((turn) => values.map((v) => v + turn * size))
  const [from, to] = [aroundZero(ids), aroundZero(positions)]
  // Identifier 0 stays at the top.
  const shift = interpolate(from, to, 0)
  const isDistorted =
    isCluster ||
    positions.some((position, i) => Math.abs(position - shift - (ids[i] as number)) > MAX_UNLABELED_SHIFT * size)
  return {
    positionOf: (id) => interpolate(from, to, id) - shift,
    idAt: (position) => interpolate(to, from, position + shift),
    compressedId: isDistorted ? (ids[gaps.indexOf(widest)] as number) + widest / 2 : undefined,
  }
}

/** A piecewise linear function. D3's scales would add the chart library to every Chord lesson. */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const i = xs.findLastIndex((start) => start <= x)
  const [x0 = 0, x1 = 0, y0 = 0, y1 = 0] = [xs[i], xs[i + 1], ys[i], ys[i + 1]]
  return y0 + ((x - x0) * (y1 - y0)) / (x1 - x0)
}
