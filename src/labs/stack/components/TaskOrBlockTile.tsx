import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import styles from './figure.module.css'

export type TaskOrBlockTileStyle =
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

export interface StackTileProps {
  box: PixelRect
  tone: TaskOrBlockTileStyle
  round?: number
  wordings: readonly string[]
}

/**
 * Draws one item, such as a task or a block, as a small box. The label is the first text in `wordings` that fits.
 * `round` is the corner radius. If `round` is omitted, one corner is cut off instead, which is the symbol for an HDFS
 * block.
 */
export function TaskOrBlockTile({ box, tone, round, wordings }: StackTileProps) {
  const { x, y, width, height } = box
  const label =
    height < 12
      ? undefined
      : wordings.find((wording) => estimateTextWidth(wording, 13) <= width - (wording === wordings.at(-1) ? 0 : 4))
  const size = label && height > 26 && estimateTextWidth(label, 15) < width - 6 ? 15 : 13
  const cornerSize = Math.min(width, height) / 3.5
  return (
    <g className={styles.tile} data-is={tone}>
      {round === undefined ? (
        <path d={`M${x} ${y}h${width - cornerSize}l${cornerSize} ${cornerSize}V${y + height}H${x}z`} />
      ) : (
        <rect {...box} rx={Math.min(round, height / 3, width / 3)} />
      )}
      {label && (
        <text x={rectCenter(box).x} y={y + height / 2 + size * 0.36} fontSize={size}>
          {label}
        </text>
      )}
    </g>
  )
}
