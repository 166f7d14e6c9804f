import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import { formatSvgPoint, type Point } from '../../../scene/graphics/geometry.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import { svgFillForReducer } from '../components/shapes.tsx'

/** Returns the position of item `index` of `count` evenly spaced items that are centered on `center`. */
export const positionInCenteredRow = (center: number, index: number, count: number, spacing: number): number =>
  center + (index - (count - 1) / 2) * spacing

/** The color of an arrow: `planned` for a future event, `done` for a past event, and `current` for the latest event. A
 * number from 1 to 5 selects a category color. */
export type DiagramArrowTone = 'planned' | 'done' | 'current' | number

const ARROW_TONES = { planned: 'muted', done: 'plain', current: 'message' } as const

export type DiagramPoint = readonly [x: number, y: number]

interface DiagramArrowProps {
  /** The corners of the arrow, from its tail to its tip. */
  readonly points: readonly DiagramPoint[]
  readonly tone: DiagramArrowTone
  readonly width?: number
}

export function DiagramArrow({ points, tone, width = tone === 'planned' ? 2.5 : 5 }: DiagramArrowProps) {
  const corners = points.map(([x, y]) => ({ x, y }))
  const [previous, tip] = corners.slice(-2) as [Point, Point]
  const angle = Math.atan2(tip.y - previous.y, tip.x - previous.x)
  const head = 10 + 2 * width
  const neck = { x: tip.x - head * Math.cos(angle), y: tip.y - head * Math.sin(angle) }
  const path = `M${[...corners.slice(0, -1), neck].map(formatSvgPoint).join('L')}`
  const color = typeof tone === 'number' ? `var(--cat-${tone})` : TONES[ARROW_TONES[tone]].line
  return (
    <g fill={color} data-tone={tone} {...(tone === 'planned' && { opacity: 0.6, strokeDasharray: '6 7' })}>
      <path d={path} fill="none" stroke={color} strokeWidth={width} strokeLinejoin="round" />
      <path
        d={`M0 0l${-head} ${-0.55 * head}v${1.1 * head}z`}
        transform={`translate(${tip.x} ${tip.y}) rotate(${(angle * 180) / Math.PI})`}
      />
    </g>
  )
}

/**
 * Draws a square in a reducer's color and pattern, centered on a point. It is enlarged with a transform, so that the
 * fill pattern grows too.
 */
export function DiagramReducerSwatch({ reducer, x, y }: Point & { readonly reducer: number }) {
  return (
    <rect
      transform={`translate(${x} ${y}) scale(1.85) translate(-9 -9)`}
      width={18}
      height={18}
      rx={4}
      fill={svgFillForReducer(reducer)}
      stroke={`var(--cat-${getCategoryStyleForIndex(reducer)})`}
    />
  )
}
