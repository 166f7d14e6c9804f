import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { ORIGIN_POINT, type Point, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import styles from './DragGhost.module.css'

interface DragPreviewLabelProps {
  at: Point
  text: string
  height?: number
  isLost?: boolean
}

/** A dashed preview of a dragged node or message at its new position. */
export function DragPreviewLabel({ at, text, height = 28, isLost = false }: DragPreviewLabelProps) {
  const width = Math.max(height, estimateTextWidth(` ${text} `, 15, 'code'))
  return (
    <g className={`${styles.tag} ${isLost ? styles.lost : ''}`} transform={`translate(${at.x} ${at.y})`}>
      <rect {...rectCenteredAt(ORIGIN_POINT, width, height)} rx={height / 2} strokeWidth={2.25} strokeDasharray="5 3" />
      <text fontSize={15} dy="0.34em">
        {text}
      </text>
    </g>
  )
}

/** A dashed preview of a line that the drop would create. */
export function DragPreviewLine({ path }: { path: string }) {
  return <path className={styles.line} d={path} strokeWidth={3} strokeDasharray={`7 4`} />
}

interface DropTargetOutlineProps {
  at: Point
  width: number
  height?: number
}

/** An outline around the item that the drop would affect. */
export function DropTargetOutline({ at, width, height = width }: DropTargetOutlineProps) {
  return <rect className={styles.line} {...rectCenteredAt(at, width, height)} rx={height / 2} strokeWidth={2.5} />
}
