import { range } from 'd3-array'
import { isRectClearOfObstacles, pointOnCurve, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { chordMessageLabelRect } from './avoidMessages.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/** The size of the note, in pixels before zoom. */
const NOTE_WIDTH = 144
const NOTE_HEIGHT = 44
/** The candidate positions of the note, in radii below the center of the ring. */
const CANDIDATE_OFFSETS = [0, 0.3, -0.3] as const

/** Returns a y coordinate at which a note inside the ring covers no arrow or message, or undefined if there is none. */
export function findFreeYPositionInsideRing({
  scene,
  pointers,
  route,
  fingers,
  messages,
}: ChordRingShapes): number | undefined {
  const { centre, radius, zoom } = scene.layout
  const scale = Math.max(1, zoom)
  if (radius < 0.7 * NOTE_WIDTH * scale) return undefined
  const obstacles = [
    ...[...pointers, ...route, ...fingers, ...messages].flatMap(({ curve }) =>
      curve === undefined ? [] : range(0, 1, 0.05).map((t) => rectCenteredAt(pointOnCurve(curve, t), 0)),
    ),
    ...messages.map((message) => chordMessageLabelRect(message, zoom)),
  ]
  return CANDIDATE_OFFSETS.map((offset) => centre.y + offset * radius).find((y) =>
    isRectClearOfObstacles(rectCenteredAt({ x: centre.x, y }, NOTE_WIDTH * scale, NOTE_HEIGHT * scale), obstacles),
  )
}
