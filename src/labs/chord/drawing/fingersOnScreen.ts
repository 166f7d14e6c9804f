import { boundsContain } from '../../../scene/camera.ts'
import { distance, type Point, pointOnCurve } from '../../../scene/geometry.ts'
import { ringPointOf } from '../../../scene/ring.ts'
import { isRingDense } from '../../../scene/ringNodes.ts'
import { FINGER_LABEL, type FingerMark, labelWidth } from './fingerMarks.ts'
import type { RingScene, Seen } from './ringScene.ts'

/** On a dense ring, shorter fingers are not drawn. In pixels before zoom. */
const SHORTEST_FINGER = 26

/** On a dense ring, clips the finger arrows to the viewport and keeps only the labels that fit. */
export function fingersOnScreen(
  marks: readonly FingerMark[],
  { layout, snapshot, area }: RingScene,
  seen: Seen,
): readonly FingerMark[] {
  if (!isRingDense(snapshot.ids.length)) return marks
  const { zoom } = layout
  const taken: { at: Point; width: number }[] = []
  const isFree = (at: Point, width: number) =>
    (area === undefined || boundsContain(area, at)) &&
    taken.every(
      (o) => Math.abs(o.at.x - at.x) > (o.width + width) / 2 || Math.abs(o.at.y - at.y) > FINGER_LABEL.height * zoom,
    )
  // Place the longest fingers first, because their labels are the most informative and have the most candidate
  // positions.
  return marks.toReversed().flatMap((mark): FingerMark[] => {
    const length = distance(ringPointOf(layout, mark.from), ringPointOf(layout, mark.to))
    const curve = length < SHORTEST_FINGER * zoom ? undefined : seen(mark.curve)
    if (curve === undefined) return []
    const width = labelWidth(mark.label, zoom)
    const places = [0.5, 0.6, 0.4, 0.7, 0.8, 0.3].map((t) => pointOnCurve(curve, t))
    const at = places.find((place) => isFree(place, width))
    if (at === undefined) return [{ ...mark, curve, label: '' }]
    taken.push({ at, width })
    return [{ ...mark, curve, labelAt: at }]
  })
}
