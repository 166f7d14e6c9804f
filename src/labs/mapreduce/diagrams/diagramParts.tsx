import type { ReactNode } from 'react'
import { formatSvgPoint, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import styles from './diagram.module.css'

type DiagramBoxStyle = 'plain' | 'strong' | 'group' | 'planned' | 'failed' | 'current' | 'data' | 'changed'

interface DiagramBoxProps {
  readonly box: PixelRect
  readonly look?: DiagramBoxStyle
  readonly radius?: number
  /** A label in the middle of the box. */
  readonly label?: string | undefined
  readonly fontSize?: number
}

export function DiagramBox({ box, look = 'plain', radius = 16, label, fontSize = 30 }: DiagramBoxProps) {
  return (
    <g className={styles.box} data-look={look}>
      <rect {...box} rx={radius} />
      {label !== undefined && (
        <text {...rectCenter(box)} dy="0.35em" textAnchor="middle" fontSize={fontSize}>
          {label}
        </text>
      )}
    </g>
  )
}

interface DiagramTextProps extends Point {
  readonly anchor?: 'start' | 'middle' | 'end'
  readonly size?: number
  readonly tone?: 'label' | 'strong' | 'faint' | 'current' | 'failed' | 'code'
  readonly children: ReactNode
}

/** A line of text that is vertically centered on `y`. */
export function DiagramText({ x, y, anchor = 'start', size = 30, tone = 'label', children }: DiagramTextProps) {
  return (
    <text className={styles.text} data-tone={tone} x={x} y={y} dy="0.35em" textAnchor={anchor} fontSize={size}>
      {children}
    </text>
  )
}

/** `planned`: has not happened yet. `current`: the latest event. A number is the color of a category, from 1 to 5. */
export type DiagramArrowTone = 'planned' | 'done' | 'current' | number

interface DiagramArrowProps {
  /** The corners of the arrow, from its tail to its tip. */
  readonly points: readonly [Point, ...Point[], Point]
  readonly tone: DiagramArrowTone
  readonly width?: number
  /** Draws an S-shaped curve from the first point to the last, which starts and ends horizontally. */
  readonly isCurved?: boolean
}

export function DiagramArrow({ points, tone, width = tone === 'planned' ? 2.5 : 5, isCurved }: DiagramArrowProps) {
  const [tail] = points
  const tip = points.at(-1) as Point
  const previous = isCurved ? { x: tail.x, y: tip.y } : (points.at(-2) as Point)
  const angle = Math.atan2(tip.y - previous.y, tip.x - previous.x)
  const head = 10 + 2 * width
  const neck = { x: tip.x - head * Math.cos(angle), y: tip.y - head * Math.sin(angle) }
  const middle = (tail.x + neck.x) / 2
  const path = isCurved
    ? `M${formatSvgPoint(tail)}C${middle} ${tail.y} ${middle} ${tip.y} ${formatSvgPoint(neck)}`
    : `M${[...points.slice(0, -1), neck].map(formatSvgPoint).join('L')}`
  return (
    <g className={styles.arrow} data-tone={tone}>
      {/* A gap around the line shows which of two crossing arrows is on top. */}
      {isCurved && tone !== 'planned' && <path className={styles.gap} d={path} strokeWidth={width + 8} />}
      <path className={styles.line} d={path} strokeWidth={width} />
      <path
        d={`M0 0l${-head} ${-0.55 * head}v${1.1 * head}z`}
        transform={`translate(${tip.x} ${tip.y}) rotate(${(angle * 180) / Math.PI})`}
      />
    </g>
  )
}

/** Divides a length into `count` equal parts with gaps between them, and returns the part at `index`. */
export function divideEvenly(start: number, end: number, count: number, gap: number, index: number) {
  const size = (end - start - (count - 1) * gap) / count
  const from = start + index * (size + gap)
  return { from, size, center: from + size / 2 }
}
