import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { PixelBounds } from '../../../scene/graphics/camera.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, formatSvgPoint, type Point } from '../../../scene/graphics/geometry.ts'
import { clockwiseAngle, type RingLayout, ringAngleAtId, ringPointAtAngle } from '../../dht/ring/ringGeometry.ts'
import type { FingerIndexRange, FingerRow } from '../model/fingerRows.ts'

/**
 * The distance from the ring to the arcs that show the finger intervals, in pixels before zoom. If labels occupy the
 * space outside the ring, the arcs are drawn inside the ring, at the negative distance.
 */
export const FINGER_ARC_DISTANCE_FROM_RING = { outside: 32, inside: -15 } as const
/** An interval's arc stops this many pixels before the end of the interval, to show that the end is excluded. */
const END_GAP = 5
const LABEL = { fontSize: 13, highlightedFontSize: 15, height: 17, gap: 8 } as const
/**
 * The four diagonal directions, as fractions of a full turn from the top. The corners of the figure have the most space
 * for a long label.
 */
const CORNERS = [0.1, 0.4, 0.6, 0.9] as const

/** The label of a finger's start or interval. It lies outside the interval arcs and is centered on `at`. */
export interface FingerIntervalLabel {
  readonly text: string
  readonly at: Point
  readonly width: number
  readonly isHighlighted: boolean
}

/**
 * Returns the clockwise arc of the interval [start, end), `offset` pixels outside the ring. The arc may wrap around
 * past identifier 0.
 */
export function fingerIntervalSvgPath(layout: RingLayout, start: DhtId, end: DhtId, offset: number): string {
  const radius = layout.radius + offset
  const span = clockwiseAngle(layout, start, end)
  const sweep = span - Math.min(span / 2, END_GAP / radius)
  const from = ringAngleAtId(layout, start)
  const [a, b] = [ringPointAtAngle(layout, from, offset), ringPointAtAngle(layout, from + sweep, offset)]
  return `M${formatSvgPoint(a)}A${radius} ${radius} 0 ${sweep > Math.PI ? 1 : 0} 1 ${formatSvgPoint(b)}`
}

/**
 * Places the labels of the highlighted interval, then labels the starts of as many other fingers as fit. No label
 * covers another or leaves `bounds`.
 */
export function layOutFingerIntervalLabels(
  layout: RingLayout,
  rows: readonly FingerRow[],
  highlighted: FingerIndexRange | undefined,
  bounds: PixelBounds,
): FingerIntervalLabel[] {
  const zoom = Math.max(1, layout.zoom)
  const height = LABEL.height * zoom
  const labels: FingerIntervalLabel[] = []
  const labelAt = (text: string, angle: number, isHighlighted: boolean): FingerIntervalLabel => {
    const width = estimateTextWidth(text, (isHighlighted ? LABEL.highlightedFontSize : LABEL.fontSize) * zoom)
    const edge = ringPointAtAngle(layout, angle, (FINGER_ARC_DISTANCE_FROM_RING.outside + LABEL.gap) * layout.zoom)
    const side = (value: number) => clamp(2.5 * value, -1, 1)
    const at = { x: edge.x + (side(Math.sin(angle)) * width) / 2, y: edge.y - (side(Math.cos(angle)) * height) / 2.5 }
    return { text, at, width, isHighlighted }
  }
  const isFree = ({ at, width }: FingerIntervalLabel) =>
    at.x - width / 2 >= bounds.left &&
    at.x + width / 2 <= bounds.right &&
    labels.every(
      (other) => Math.abs(other.at.x - at.x) > (other.width + width) / 2 + 4 || Math.abs(other.at.y - at.y) > height,
    )
  const placeFirstFree = (candidates: readonly FingerIntervalLabel[]) => {
    const free = candidates.find(isFree)
    if (free !== undefined) labels.push(free)
  }
  const [first, last] = highlighted === undefined ? [] : [rows[highlighted.first], rows[highlighted.last]]
  if (first !== undefined && last !== undefined) {
    const from = ringAngleAtId(layout, first.start)
    placeFirstFree([`start ${first.start}`, `${first.start}`].map((text) => labelAt(text, from, true)))
    const span = clockwiseAngle(layout, first.start, last.end)
    const middle = from + span / 2
    const corners = CORNERS.map((turn) => 2 * Math.PI * turn).filter(
      (angle) => Math.cos(angle - middle) > Math.cos(span / 2),
    )
    const interval = `[${first.start}, ${last.end})`
    placeFirstFree(
      [`interval ${interval}`, interval].flatMap((text) =>
        [middle, ...corners].map((angle) => labelAt(text, angle, true)),
      ),
    )
  }
  for (const { start } of rows.toReversed())
    if (start !== first?.start) placeFirstFree([labelAt(`${start}`, ringAngleAtId(layout, start), false)])
  return labels
}
