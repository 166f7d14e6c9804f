import { truncateTextToWidth } from '../../../../scene/graphics/fitText.ts'
import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import { CenteredText } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'

/** Draws the backup attempts of slow reducers below the reducer column. */
export function BackupReduceAttempts({ viewModel, layout, active }: JobFigureAtStep) {
  const running = viewModel.reduces.filter(({ backup, status }) => backup !== undefined && status !== 'done')
  const [first, ...others] = running
  if (first?.backup === undefined) return null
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
      <rect className={styles.frame} {...layout.backup} rx={12 * layout.zoom} />
      <CenteredText box={layout.backup} className={ink.greenInk} textAnchor="middle" fontSize={layout.fontSizes.text}>
        {truncateTextToWidth(label, layout.backup.width - 12, layout.fontSizes.text)}
      </CenteredText>
    </g>
  )
}
