import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import type { DiskBlockViewModel } from '../model/hdfsViewModel.ts'
import styles from './figure.module.css'

type BlockIconStyle = 'plain' | 'chosen' | 'coming' | 'garbage' | 'lost' | 'free' | 'missing'

export function iconStyleOfDiskBlock({ id, status }: DiskBlockViewModel, chosen: string | undefined): BlockIconStyle {
  return status === 'stored' ? (id === chosen ? 'chosen' : 'plain') : status
}

interface HdfsBlockIconProps {
  box: PixelRect
  look: BlockIconStyle
  label?: string | undefined
  size?: number
}

/** Draws a block as a document icon with a folded corner. */
export function HdfsBlockIcon({ box, look, label, size }: HdfsBlockIconProps) {
  const { x, y, width, height } = box
  const cut = Math.min(width * 0.2, height * 0.28)
  const hasFold = width > 20 && look !== 'free'
  return (
    <g className={`${styles.sheet} ${styles[look]}`}>
      <path d={`M${x} ${y}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`} />
      {hasFold && <path className={styles.fold} d={`M${x + width - cut} ${y}v${cut}h${cut}`} />}
      {label !== undefined && (
        <text {...rectCenter(box)} dy={height > 40 ? '0.45em' : '0.36em'} fontSize={size}>
          {label}
        </text>
      )}
    </g>
  )
}
