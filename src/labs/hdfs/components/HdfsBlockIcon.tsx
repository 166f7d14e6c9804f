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

/** Draws a block as a document icon with a cut corner. */
export function HdfsBlockIcon({ box, look, label, size }: HdfsBlockIconProps) {
  const { x, y, width, height } = box
  const cut = Math.min(width * 0.2, height * 0.28)

  return (
    <g className={`${styles.sheet} ${styles[look]}`}>
      <path d={`M${x} ${y}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`} />

      {label !== undefined && (
        <text {...rectCenter(box)} dy={height > 40 ? '0.45em' : '0.36em'} fontSize={size}>
          {label}
        </text>
      )}
    </g>
  )
}
