import { boundsContain } from '../../../scene/graphics/camera.ts'
import { distance, type Point, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import { ringPointOf } from '../../dht/ring/ringGeometry.ts'
import { isRingDense } from '../../dht/ring/ringNodes.ts'
import { FINGER_LABEL_SIZE, type FingerArrow, fingerLabelWidth } from './fingerArrows.ts'
import type { CurveClipper, RingViewport } from './ringViewport.ts'

/** On a dense ring, shorter fingers are not drawn. In pixels before zoom. */
const MIN_FINGER_LENGTH = 26

/** On a dense ring, clips the finger arrows to the viewport and keeps only the labels that fit. */
export function clipFingerArrows(
  arrows: readonly FingerArrow[],
  { layout, snapshot, area }: RingViewport,
  clip: CurveClipper,
): readonly FingerArrow[] {
  if (!isRingDense(snapshot.ids.length)) return arrows
  const { zoom } = layout
  const taken: { at: Point; width: number }[] = []
  const isFree = (at: Point, width: number) =>
    (area === undefined || boundsContain(area, at)) &&
    taken.every(
      (o) =>
        Math.abs(o.at.x - at.x) > (o.width + width) / 2 || Math.abs(o.at.y - at.y) > FINGER_LABEL_SIZE.height * zoom,
    )
  // Place the longest fingers first, because their labels are the most informative and have the most candidate
  // positions.
  return arrows.toReversed().flatMap((arrow): FingerArrow[] => {
    const length = distance(ringPointOf(layout, arrow.from), ringPointOf(layout, arrow.to))
    const curve = length < MIN_FINGER_LENGTH * zoom ? undefined : clip(arrow.curve)
    if (curve === undefined) return []
    const width = fingerLabelWidth(arrow.label, zoom)
    const candidates = [0.5, 0.6, 0.4, 0.7, 0.8, 0.3].map((t) => pointOnCurve(curve, t))
    const at = candidates.find((candidate) => isFree(candidate, width))
    if (at === undefined) return [{ ...arrow, curve, label: '' }]
    taken.push({ at, width })
    return [{ ...arrow, curve, labelAt: at }]
  })
}
