import { formatCount } from '../../../../engine/text/plural.ts'
import { findFreeYPositionInsideRing } from '../../layout/placeRingNote.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { PointerChangesSinceCrashOrStart } from '../../model/pointerChanges.ts'
import styles from './RingAnnotations.module.css'

/**
 * A note inside the ring at the end of a run, such as "4 pointers changed during this run." It explains why those
 * pointers are highlighted. The note is left out if an arrow or a message would cover it.
 */
export function ChangedPointersNote({
  marks,
  changes,
  since,
}: { marks: ChordRingShapes } & PointerChangesSinceCrashOrStart) {
  const count = changes.length
  const { centre, zoom } = marks.scene.layout
  const scale = Math.max(1, zoom)
  const y = findFreeYPositionInsideRing(marks)
  if (y === undefined) return null
  return (
    <text className={styles.note} x={centre.x} y={y} fontSize={13.5 * scale} data-changed-pointers={count}>
      <tspan dy="-0.3em">{formatCount(count, 'pointer')} changed </tspan>
      <tspan x={centre.x} dy="1.35em">
        {since === 'start' ? 'during this run.' : 'since the crash.'}
      </tspan>
    </text>
  )
}
