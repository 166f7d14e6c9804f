import { range } from 'd3-array'
import { pointAt } from '../../../scene/geometry.ts'
import type { RingMarks } from '../drawing/marks.ts'
import type { RunChanges } from '../picture/runChanges.ts'
import styles from './RingOverlay.module.css'

/** Half of the note's size, in pixels before zoom. */
const HALF = { width: 72, height: 22 } as const
/** Where the note may be, in radii below the center of the ring. */
const PLACES = [0, 0.3, -0.3] as const

/** Explains the highlight at the end of a run. It is left out if an arrow would cross it. */
export function ChangedPointersNote({ marks, changes, since }: { marks: RingMarks } & RunChanges) {
  const count = changes.length
  const { centre, radius, zoom } = marks.scene.layout
  const scale = Math.max(1, zoom)
  const points = [...marks.pointers, ...marks.route, ...marks.fingers].flatMap(({ curve }) =>
    curve === undefined ? [] : range(0, 1, 0.05).map((t) => pointAt(curve, t)),
  )
  const y = PLACES.map((place) => centre.y + place * radius).find((middle) =>
    points.every(
      (point) =>
        Math.abs(point.x - centre.x) > HALF.width * scale || Math.abs(point.y - middle) > HALF.height * scale,
    ),
  )
  if (y === undefined || radius < 1.4 * HALF.width * scale) return null
  return (
    <text className={styles.note} x={centre.x} y={y} fontSize={13.5 * scale} data-changed-pointers={count}>
      <tspan dy="-0.3em">{count === 1 ? '1 pointer' : `${count} pointers`} changed </tspan>
      <tspan x={centre.x} dy="1.35em">
        {since === 'start' ? 'during this run.' : 'since the crash.'}
      </tspan>
    </text>
  )
}
