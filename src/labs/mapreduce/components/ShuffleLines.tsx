import { memo } from 'react'
import { categoryStyleOf } from '../../../scene/graphics/categoryStyle.ts'
import { curveToSvgPath } from '../../../scene/graphics/geometry.ts'
import type { ShuffleLineShape } from '../layout/shuffleLines.ts'
import styles from './ShuffleLines.module.css'

const TONES = { here: styles.here, asked: styles.asked, coming: styles.coming } as const

/** Draws the lines from the partitions to their reducers. The line of a fetched partition has its reducer's color. */
export const ShuffleLines = memo(function Shuffle({
  marks,
  zoom,
}: {
  marks: readonly ShuffleLineShape[]
  zoom: number
}) {
  return (
    <g className={styles.shuffle}>
      {marks.map(({ map, reducer, status, curve, entryPoint, width }) => (
        <g
          key={`${map} ${reducer}`}
          className={`${TONES[status]} ${styles[`identity${categoryStyleOf(reducer)}`]}`}
          data-piece={`${map} ${reducer}`}
          data-standing={status}
        >
          <path
            d={curveToSvgPath({ ...curve, to: { x: entryPoint.x - 4 * zoom, y: entryPoint.y } })}
            strokeWidth={status === 'here' ? width : 1.5 * Math.min(1, zoom)}
          />
          <circle cx={entryPoint.x - 4 * zoom} cy={entryPoint.y} r={3.5 * zoom} />
        </g>
      ))}
    </g>
  )
})
