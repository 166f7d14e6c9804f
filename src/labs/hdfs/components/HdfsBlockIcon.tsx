import type { RecordOrPaddingInBlock } from '../../../protocols/hdfs/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import { colorOfBlock } from '../model/blockColor.ts'
import { type DiskBlockViewModel, shortenBlockId } from '../model/hdfsViewModel.ts'
import styles from './figure.module.css'

export type BlockIconStyle = 'plain' | 'chosen' | 'coming' | 'garbage' | 'lost' | 'unavailable' | 'atRisk'

export function iconStyleOfDiskBlock({ status }: DiskBlockViewModel, isShaded: boolean): BlockIconStyle {
  return status === 'stored' ? (isShaded ? 'chosen' : 'plain') : status
}

export const MIN_BLOCK_HEIGHT_FOR_DETAIL = 40

interface HdfsBlockIconProps {
  box: PixelRect
  look: BlockIconStyle
  /** The block's ID. It is shortened or left out if it does not fit. */
  id?: string | undefined
  /** By default, the color follows from the ID. */
  color?: number
  /** A second line, such as the block's size. It is the only line until the namenode has given the block an ID. */
  detail?: string
  /** The appended records, which are drawn to scale below the ID, in place of `detail`. */
  parts?: readonly RecordOrPaddingInBlock[] | undefined
  blockBytes?: number
}

/** Draws a block as a document icon with a cut corner. */
export function HdfsBlockIcon(props: HdfsBlockIconProps) {
  const { box, look, id = '', color = colorOfBlock(id), detail = '', parts, blockBytes = 1 } = props
  const { x, y, width, height } = box
  const cut = Math.min(12, width * 0.2, height * 0.28)
  const fontSize = height > 26 && width > 48 ? (width > 64 ? 16 : 14) : 13
  const label = height >= 15 && firstTextThatFits([id, shortenBlockId(id)], width - 2, fontSize)
  const hasDetail =
    height >= (id ? MIN_BLOCK_HEIGHT_FOR_DETAIL : 15) &&
    (parts !== undefined || firstTextThatFits([detail], width - 10, 13))
  const upper = hasDetail ? { ...box, y: y + 2, height: height - 23 } : box
  const lower = id ? { ...box, y: y + height - (height > 56 ? 28 : 23), height: 19 } : box
  const xAt = (offset: number) => x + 3 + ((width - 6) * offset) / blockBytes
  return (
    <g className={`${styles.sheet} ${styles[look]}`} data-block-color={color}>
      <path d={`M${x} ${y}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`} />
      {label && (
        <CenteredText box={upper} fontSize={fontSize}>
          {label}
        </CenteredText>
      )}
      {hasDetail && parts === undefined && (
        <CenteredText box={lower} className={styles.detail} fontSize={13}>
          {detail}
        </CenteredText>
      )}
      {hasDetail &&
        parts?.map(({ from, bytes, record }) => {
          const part = { ...lower, x: xAt(from), width: Math.max(1, xAt(from + bytes) - xAt(from) - 1) }
          const isDuplicate = parts.some((other) => other.record === record && other.from !== from)
          return (
            <g key={from} className={record === null ? styles.padding : isDuplicate ? styles.duplicate : styles.record}>
              <rect {...part} rx={3} />
              <CenteredText box={part} fontSize={13}>
                {firstTextThatFits(
                  record === null ? ['padding', 'pad'] : [`rec ${record}`, `${record}`],
                  part.width,
                  13,
                )}
              </CenteredText>
            </g>
          )
        })}
    </g>
  )
}
