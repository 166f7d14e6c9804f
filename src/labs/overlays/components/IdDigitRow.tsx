import type { Point } from '../../../scene/graphics/geometry.ts'
import type { IdDigitComparedWithKey } from '../layout/digitBoxes.ts'
import styles from './figure.module.css'

interface IdDigitRowProps extends Point {
  boxes: readonly IdDigitComparedWithKey[]
  /** The distance between the left edges of two adjacent digits. */
  pitch: number
  height: number
  marks: 'prefix' | 'difference'
}

/**
 * Draws an ID digit by digit, vertically centered on `y`. Highlights either the prefix shared with the key or the
 * digits that differ from the key.
 */
export function IdDigitRow({ x, y, boxes, pitch, height, marks }: IdDigitRowProps) {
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
