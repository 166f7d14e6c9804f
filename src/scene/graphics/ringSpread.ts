import { clamp } from './geometry.ts'
import type { RingSpread } from './ringGeometry.ts'

/** The free length between the circles of two neighbors that a pointer between them needs. */
export const POINTER_SPACE = 22

/** As a share of the ring: a shape that moves further than this changes the apparent key ranges. */
const MAX_UNLABELED_SHIFT = 1 / 12

/**
 * Moves shapes apart along a circle, as little as possible, and never past position 0. If the circle is too short, all
 * shapes get less than their width.
 *
 * @param wanted the positions in ascending order, from 0 to `circumference`.
 */
export function spreadAroundCircle(
  wanted: readonly number[],
  widthAt: (index: number) => number,
  circumference: number,
): number[] {
  const gaps = wanted.map((_, i) => (widthAt(i) + widthAt((i + 1) % wanted.length)) / 2)
  const scale = Math.min(1, circumference / gaps.reduce((total, gap) => total + gap, 0))
  const packed = [0]
  for (const [i, gap] of gaps.entries()) packed.push((packed[i] as number) + scale * gap)
  const [span = 0, total = 0] = packed.slice(-2)
  // The shapes are far enough apart exactly if their offsets from the packed row never decrease.
  const offsets = wanted.map((position, i) => position - (packed[i] as number))
  const [first = 0, last = 0] = [wanted[0], wanted.at(-1)]
  const aroundZero = first + circumference - last
  // The gap around 0 keeps half of its length if it can, so that its positions stay distinct.
  const kept = Math.max(total - span, Math.min(aroundZero / 2, circumference - span))
  const min = (kept * first) / aroundZero
  const max = Math.max(min, min + circumference - span - kept)
  return offsets.map((_, i) => {
    const offset = (Math.max(...offsets.slice(0, i + 1)) + Math.min(...offsets.slice(i))) / 2
    return (packed[i] as number) + clamp(offset, min, max)
  })
}

/**
 * Stretches a ring of `size` identifiers between shapes that would overlap. All identifiers keep their order, and 0
 * stays at the top. Returns undefined if the ring can be drawn to scale.
 *
 * @param shares the share of the ring that the shape at each identifier needs.
 */
export function spreadRingIds(shares: ReadonlyMap<number, number>, size: number): RingSpread | undefined {
  const ids = [...shares.keys()].sort((a, b) => a - b)
  const positions = spreadAroundCircle(ids, (i) => size * (shares.get(ids[i] as number) as number), size)
  const shift = Math.max(...positions.map((position, i) => Math.abs(position - (ids[i] as number)))) / size
  if (shift < 1e-9) return undefined
  const from = [0, ...ids, size]
  const to = [0, ...positions, size]
  const gaps = ids.map((id, i) => (ids[i + 1] ?? (ids[0] as number) + size) - id)
  const widest = Math.max(...gaps)
  return {
    positionOf: (id) => interpolateAroundRing(from, to, id),
    idAt: (position) => interpolateAroundRing(to, from, position),
    compressedId: shift > MAX_UNLABELED_SHIFT ? (ids[gaps.indexOf(widest)] as number) + widest / 2 : undefined,
  }
}

/** A piecewise linear function for any turn. D3's scales would add the chart library to every Chord lesson. */
function interpolateAroundRing(xs: readonly number[], ys: readonly number[], x: number): number {
  const size = xs.at(-1) as number
  const turns = Math.floor(x / size) * size
  const i = xs.slice(0, -1).findLastIndex((start) => start <= x - turns)
  const [x0 = 0, x1 = 0, y0 = 0, y1 = 0] = [xs[i], xs[i + 1], ys[i], ys[i + 1]]
  return turns + y0 + ((x - turns - x0) * (y1 - y0)) / (x1 - x0)
}
