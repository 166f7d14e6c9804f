import { range } from 'd3-array'
import { isRectFree, pointOnCurve, rectAround } from '../../../scene/graphics/geometry.ts'
import { MESSAGE_LABEL_DIMENSIONS } from '../../../scene/graphics/messagePlacement.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/** Half of the note's size, in pixels before zoom. */
const HALF_SIZE = { width: 72, height: 22 } as const
/** The candidate positions of the note, in radii below the center of the ring. */
const CANDIDATE_OFFSETS = [0, 0.3, -0.3] as const

/** Returns a y coordinate at which a note inside the ring covers no arrow or message, or undefined if there is none. */
export function findNotePositionInRing({
  scene,
  pointers,
  route,
  fingers,
  messages,
}: ChordRingShapes): number | undefined {
  const { centre, radius, zoom } = scene.layout
  const scale = Math.max(1, zoom)
  if (radius < 1.4 * HALF_SIZE.width * scale) return undefined
  const obstacles = [
    ...[...pointers, ...route, ...fingers, ...messages].flatMap(({ curve }) =>
      curve === undefined ? [] : range(0, 1, 0.05).map((t) => rectAround(pointOnCurve(curve, t), 0)),
    ),
    ...messages.map(({ curve, rest, width }) =>
      rectAround(pointOnCurve(curve, rest), width, MESSAGE_LABEL_DIMENSIONS.height * zoom),
    ),
  ]
  return CANDIDATE_OFFSETS.map((offset) => centre.y + offset * radius).find((y) =>
    isRectFree(rectAround({ x: centre.x, y }, 2 * HALF_SIZE.width * scale, 2 * HALF_SIZE.height * scale), obstacles),
  )
}
