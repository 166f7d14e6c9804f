import { formatCount } from '../../../engine/text/plural.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { DHT_FIGURE_FONT_SIZE, estimateDhtTextWidth } from '../layout/overlayLayout.ts'
import styles from './figure.module.css'

interface OverlayLabelProps extends Point {
  tone?: 'plain' | 'strong' | 'faint' | 'ofKey' | 'ofMessage' | 'failed'
  anchor?: 'start' | 'middle' | 'end'
  maxWidth?: number
  children: string | number
}

/** One line of text, vertically centered on `y`. Text wider than `maxWidth` is truncated. */
export function DhtFigureText({ x, y, tone = 'plain', anchor = 'start', maxWidth, children }: OverlayLabelProps) {
  const fontSize = DHT_FIGURE_FONT_SIZE * (tone === 'plain' || tone === 'faint' ? 0.93 : 1)
  return (
    <text className={`${styles.text} ${styles[tone] ?? ''}`} x={x} y={y} dy="0.35em" textAnchor={anchor}>
      {maxWidth === undefined ? children : truncateTextToWidth(String(children), maxWidth, fontSize)}
    </text>
  )
}

/** Says how many nodes at the start of a path are left out of a list. Draws nothing if the list is complete. */
export function OmittedNodeCountLabel({ count, ...at }: Point & { count: number }) {
  if (count === 0) return null
  return (
    <DhtFigureText {...at} tone="faint">
      {formatCount(count, 'earlier node')}
    </DhtFigureText>
  )
}

/** Returns the first alternative that fits in `maxWidth`, or the last alternative if none fits. */
export const pickFirstLabelThatFits = (maxWidth: number, ...alternatives: string[]): string =>
  alternatives.find((alternative) => estimateDhtTextWidth(alternative) <= maxWidth) ?? (alternatives.at(-1) as string)
