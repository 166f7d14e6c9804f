import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { colorOfShuffleTarget } from '../model/shuffleColors.ts'
import styles from './lineage.module.css'

interface RecordPillProps {
  rect: PixelRect
  /** The partition that fetches the records. It decides the color. */
  target: number
  look: 'solid' | 'dimmed' | 'junction' | 'unfetched'
  fontSize: number
  children: string
}

/** Draws the records of a shuffle: at a junction, in a shuffle file, or in the slot that awaits them. */
export function RecordPill({ rect, target, look, fontSize, children }: RecordPillProps) {
  return (
    <g className={styles.pill} color={colorOfShuffleTarget(target, '-ink')} data-look={look}>
      <rect {...rect} rx={rect.height / 2} fill={colorOfShuffleTarget(target, '-tint')} />
      <text {...rectCenter(rect)} fontSize={fontSize}>
        {children}
      </text>
    </g>
  )
}
