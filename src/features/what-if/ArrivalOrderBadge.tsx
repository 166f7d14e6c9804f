import type { Point } from '../../scene/graphics/geometry.ts'
import styles from './ArrivalOrderBadge.module.css'

/** The radius in figure units. */
const ARRIVAL_BADGE_RADIUS = 11

/** An SVG badge that shows a message's position in the previewed delivery order. */
export function ArrivalOrderBadge({ x, y, number }: Point & { number: number }) {
  return (
    <g className={styles.number} transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-arrives={number}>
      <circle r={ARRIVAL_BADGE_RADIUS} />
      <text fontSize={15} dy="0.35em">
        {number}
      </text>
    </g>
  )
}
