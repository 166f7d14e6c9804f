import { estimateTextWidth } from '../../../scene/fitText.ts'
import { middleOf, type Rect } from '../drawing/plan.ts'
import styles from './figure.module.css'

export type Tone =
  | 'plain'
  | 'running'
  | 'done'
  | 'again'
  | 'lost'
  | 'new'
  | 'lit'
  | 'other'
  | 'offered'
  | 'held'
  | 'read'
  | 'due'

/**
 * Draws one item in a cell, labeled with the first of its `wordings` that fits. Without `round`, it has the clipped
 * corner of an HDFS block.
 */
export function Tile({
  box,
  tone,
  round,
  wordings,
}: {
  box: Rect
  tone: Tone
  round?: number
  wordings: readonly string[]
}) {
  const { x, y, width, height } = box
  const words =
    height < 12
      ? undefined
      : wordings.find((one) => estimateTextWidth(one, 13) <= width - (one === wordings.at(-1) ? 0 : 4))
  const size = words && height > 26 && estimateTextWidth(words, 15) < width - 6 ? 15 : 13
  const cut = Math.min(width, height) / 3.5
  return (
    <g className={styles.tile} data-is={tone}>
      {round === undefined ? (
        <path d={`M${x} ${y}h${width - cut}l${cut} ${cut}V${y + height}H${x}z`} />
      ) : (
        <rect {...box} rx={Math.min(round, height / 3, width / 3)} />
      )}
      {words && (
        <text x={middleOf(box)} y={y + height / 2 + size * 0.36} fontSize={size}>
          {words}
        </text>
      )}
    </g>
  )
}
