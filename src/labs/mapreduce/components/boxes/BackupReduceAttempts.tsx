import { truncateTextToWidth } from '../../../../scene/graphics/fitText.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import type { ReduceTaskViewModel } from '../../model/reduceTasks.ts'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'

interface BackupReduceAttemptsProps {
  reduces: readonly ReduceTaskViewModel[]
  layout: JobLayout
  active: ReadonlySet<string>
}

/** Draws the backup attempts of slow reducers below the reducer column. */
export function BackupReduceAttempts({ reduces, layout, active }: BackupReduceAttemptsProps) {
  const running = reduces.filter(({ backup, status }) => backup !== undefined && status !== 'done')
  const [first, ...others] = running
  if (first?.backup === undefined) return null
  const { x, y, width, height } = layout.backup
  const label =
    others.length > 0
      ? `Backups of ${running.length} reducers`
      : `Reducer ${first.index} backup on ${first.backup.worker}`
  const isActive = running.some(({ index }) => active.has(`backup ${index}`))
  return (
    <g
      className={`${styles.task} ${styles.again} ${isActive ? styles.activeBox : ''}`}
      data-backup={first.index}
      data-node={first.backup.worker}
    >
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx={12 * layout.zoom} />
      <text
        className={ink.greenInk}
        x={x + width / 2}
        y={y + height / 2}
        dy="0.35em"
        textAnchor="middle"
        fontSize={layout.fontSizes.text}
      >
        {truncateTextToWidth(label, width - 12, layout.fontSizes.text)}
      </text>
    </g>
  )
}
