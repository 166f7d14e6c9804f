import type { Point } from '../../../scene/geometry.ts'
import type { DigitBox } from '../drawing/digitBoxes.ts'
import styles from './figure.module.css'

/** An identifier digit by digit, around the height `y`. Marked is what it shares with the key from the left, or where it differs. */
export function DigitRow({
  x,
  y,
  boxes,
  pitch,
  height,
  marks,
}: Point & { boxes: readonly DigitBox[]; pitch: number; height: number; marks: 'prefix' | 'difference' }) {
  return boxes.map(({ digit, isPrefix, differs }, i) => {
    const isMarked = marks === 'prefix' ? isPrefix : differs
    return (
      <g key={i} className={`${styles.digit} ${isMarked ? styles[marks] : ''}`} data-marked={isMarked || undefined}>
        {digit !== '…' && <rect x={x + i * pitch} y={y - height / 2} width={pitch - 2} height={height} rx={3} />}
        <text x={x + (i + 0.5) * pitch - 1} y={y} dy="0.35em">
          {digit}
        </text>
      </g>
    )
  })
}
