import { curveToSvgPath } from '../../../scene/graphics/geometry.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import styles from './ShuffleLines.module.css'
import { colorVariantOfReducer } from './shapes.tsx'

/**
 * Draws the lanes from the partitions to their reducers. A partition in flight draws its own path, so its lane only adds
 * the arrowhead.
 */
export function ShuffleLines({ shuffle, layout: { zoom } }: JobFigureAtStep) {
  return shuffle.map(({ map, reducer, status, curve, hasMarkedKey }) => (
    <path
      key={`${map} ${reducer}`}
      className={styles.lane}
      data-piece={`${map} ${reducer}`}
      data-standing={status}
      data-variant={colorVariantOfReducer(reducer)}
      data-marked={hasMarkedKey}
      strokeWidth={(hasMarkedKey ? 2.5 : 1.75) * zoom}
      d={
        status === 'moving'
          ? `M${curve.to.x - 2} ${curve.to.y}l${-12 * zoom} ${-6 * zoom}v${12 * zoom}z`
          : curveToSvgPath(curve)
      }
    />
  ))
}
