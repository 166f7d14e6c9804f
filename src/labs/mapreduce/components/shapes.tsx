import type { ComponentProps } from 'react'
import { getCategoryStyleForIndex, getSvgFillForCategory } from '../../../scene/graphics/categoryStyle.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import styles from './boxes/boxes.module.css'

/** A rectangle with a folded corner, used for a block or a file. */
export function DocumentShape({ box, zoom, className = '' }: { box: PixelRect; zoom: number; className?: string }) {
  const { x, y, width, height } = box
  const fold = Math.min(10 * zoom, height / 3)
  return (
    <g className={`${styles.sheet} ${className}`}>
      <path d={`M${x} ${y}h${width - fold}l${fold} ${fold}v${height - fold}h${-width}z`} />
      <path className={styles.fold} d={`M${x + width - fold} ${y}v${fold}h${fold}`} />
    </g>
  )
}

/** Returns the fill color or pattern that identifies a reducer. */
export function svgFillForReducer(reducer: number): string {
  return getSvgFillForCategory(getCategoryStyleForIndex(reducer))
}

interface ReducerColorSquareProps extends Point {
  reducer: number
  side: number
  empty?: boolean
}

/**
 * A square in a reducer's pattern: solid, striped or dotted. If there is no data for the reducer, only the outline is
 * drawn.
 */
export function ReducerColorSquare({ reducer, side, empty, ...position }: ReducerColorSquareProps) {
  return (
    <rect
      className={empty ? styles.emptySwatch : styles.swatch}
      {...position}
      width={side}
      height={side}
      rx={side / 5}
      fill={empty ? 'none' : svgFillForReducer(reducer)}
    />
  )
}

/** The arrow from one column to the next. */
export function ArrowBetweenJobColumns({ from, to, y, pale }: { from: number; to: number; y: number; pale: boolean }) {
  if (to - from < 7) return null
  return (
    <path
      className={pale ? styles.arrowPale : styles.arrow}
      d={`M${from} ${y}H${to}`}
      markerEnd={`url(#${pale ? 'head-pale' : 'head-route'})`}
    />
  )
}

/** A text in the middle of a box. Set the horizontal alignment with `textAnchor` or a CSS class. */
export function CenteredText({ box, ...props }: { box: PixelRect } & ComponentProps<'text'>) {
  return <text {...rectCenter(box)} dy="0.35em" {...props} />
}
