import { ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { QuorumShapes } from '../layout/quorumShapes.ts'
import styles from './ReadQuorumDragHandles.module.css'

/** The width of the draggable area along the outline, in pixels. */
const HIT_AREA_WIDTH = 44

/** Makes the whole outline of the read quorum draggable, and draws a handle at each end. */
export function ReadQuorumDragHandles({ marks: { sets, layout } }: { marks: QuorumShapes }) {
  const read = sets.find(({ kind }) => kind === 'read')
  if (read === undefined) return null
  return (
    <g className={styles.handles} data-grip="read">
      <title>Drag the read quorum to other replicas</title>
      <path d={read.path} strokeWidth={HIT_AREA_WIDTH} />
      {[read.left, read.right].map((x) => (
        <rect
          key={x}
          transform={`translate(${x} ${(read.top + read.bottom) / 2}) scale(${layout.zoom})`}
          {...rectCenteredAt(ORIGIN_POINT, 8, 26)}
          rx={4}
        />
      ))}
    </g>
  )
}
