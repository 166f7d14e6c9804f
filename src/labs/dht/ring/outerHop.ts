import { curveBasis, line } from 'd3-shape'
import { type Point, roundToTenth } from '../../../scene/graphics/geometry.ts'
import { clockwiseAngle, type RingLayout, ringAngleOf, ringPointOf } from './ringGeometry.ts'
import { spaceOutsideRing } from './ringPointers.ts'

const smooth = line<Point>()
  .x((p) => roundToTenth(p.x))
  .y((p) => roundToTenth(p.y))
  .curve(curveBasis)

const SAMPLES = 24

/** Half the height of a hop's number label, including its outline, in pixels before zoom. */
const HOP_NUMBER_HALF_HEIGHT = 11

/** A hop drawn clockwise outside the ring. `crest` is its outermost point, where the hop's number appears. */
export interface HopArcOutsideRing {
  readonly path: string
  readonly crest: Point
}

/** Lays out a hop outside the ring between nodes of radius `rFrom` and `rTo`. Longer hops arch higher. */
export function layOutHopArcOutsideRing(
  layout: RingLayout,
  from: number,
  to: number,
  rFrom: number,
  rTo: number,
): HopArcOutsideRing {
  const { radius, size, zoom } = layout
  const span = clockwiseAngle(layout, from, to)
  const steps = (span / (2 * Math.PI)) * size
  const cut = (r: number) => Math.min((0.75 * r) / radius, span / 4) / span
  const [first, last] = [cut(rFrom + 1), 1 - cut(rTo + 5 * zoom)]
  const tallest = Math.max(rFrom, rTo) + (20 + 12 * Math.min(1, span / (Math.PI / 3))) * zoom
  // Limit the height so that the hop's number stays inside the figure.
  const height = Math.min(
    tallest,
    spaceOutsideRing(layout, ringAngleOf(layout, from) + span / 2) - HOP_NUMBER_HALF_HEIGHT * zoom,
  )
  const at = (t: number) => {
    const lift = Math.sin(Math.PI * t) ** 0.7
    const foot = 0.7 * (rFrom * (1 - t) + rTo * t)
    return ringPointOf(layout, (from + steps * (first + (last - first) * t)) % size, foot + (height - foot) * lift)
  }
  const points = Array.from({ length: SAMPLES + 1 }, (_, i) => at(i / SAMPLES))
  return { path: smooth(points) ?? '', crest: at(0.5) }
}
