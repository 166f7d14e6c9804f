import { estimateTextWidth, fitText } from '../../../scene/fitText.ts'
import type { Point } from '../../../scene/geometry.ts'
import { SMALL } from '../drawing/plan.ts'
import styles from './figure.module.css'

/** One line of text, vertically centered on `y`. Text wider than `maxWidth` is truncated. */
export function Words({
  x,
  y,
  tone = 'plain',
  anchor = 'start',
  maxWidth,
  children,
}: Point & {
  tone?: 'plain' | 'strong' | 'faint' | 'ofKey' | 'ofMessage' | 'failed'
  anchor?: 'start' | 'middle' | 'end'
  maxWidth?: number
  children: string | number
}) {
  return (
    <text className={`${styles.words} ${styles[tone] ?? ''}`} x={x} y={y} dy="0.35em" textAnchor={anchor}>
      {maxWidth === undefined
        ? children
        : fitText(String(children), maxWidth, SMALL * (tone === 'plain' || tone === 'faint' ? 0.93 : 1))}
    </text>
  )
}

/** Returns the first alternative that fits in `maxWidth`, or the last alternative if none fits. */
export const firstFitting = (room: number, ...wordings: string[]): string =>
  wordings.find((one) => estimateTextWidth(one, SMALL) <= room) ?? (wordings.at(-1) as string)
