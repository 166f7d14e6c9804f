import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import { curveToSvgPath } from '../../../scene/graphics/geometry.ts'
import type { ShuffleLineShape } from '../layout/shuffleLines.ts'
import styles from './ShuffleLines.module.css'

/** Draws the lines from the partitions to their reducers. The line of a fetched partition has its reducer's color. */
export function ShuffleLines({ marks, zoom }: { marks: readonly ShuffleLineShape[]; zoom: number }) {
  return (
    <g className={styles.shuffle}>
      {marks.map(({ map, reducer, status, curve, dot, width }) => (
        <g
          key={`${map} ${reducer}`}
          className={`${styles[status]} ${styles[`identity${getCategoryStyleForIndex(reducer)}`]}`}
          data-piece={`${map} ${reducer}`}
          data-standing={status}
        >
          <path
            d={curveToSvgPath({ ...curve, to: dot })}
            strokeWidth={status === 'here' ? width : 1.5 * Math.min(1, zoom)}
          />
          <circle cx={dot.x} cy={dot.y} r={3.5 * zoom} />
        </g>
      ))}
    </g>
  )
}
