import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import styles from './figure.module.css'

export type BlockIconStyle = 'plain' | 'chosen' | 'coming' | 'garbage' | 'lost' | 'free' | 'missing'

interface HdfsBlockIconProps {
  box: PixelRect
  look: BlockIconStyle
  label?: string | undefined
  size?: number
}

/** Draws a block as a document icon with a folded corner. */
export function HdfsBlockIcon({ box: { x, y, width, height }, look, label, size }: HdfsBlockIconProps) {
  const cut = Math.min(width * 0.2, height * 0.28)
  const hasFold = width > 20 && look !== 'free'
  return (
    <g className={`${styles.sheet} ${styles[look]}`}>
      <path d={`M${x} ${y}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`} />
      {hasFold && <path className={styles.fold} d={`M${x + width - cut} ${y}v${cut}h${cut}`} />}
      {label !== undefined && (
        <text x={x + width / 2} y={y + height / 2} dy={height > 40 ? '0.45em' : '0.36em'} fontSize={size}>
          {label}
        </text>
      )}
    </g>
  )
}
