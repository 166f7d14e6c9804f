import { analysisOf } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import styles from './OutcomeTable.module.css'

export const TooLargeToRepeatNote = ({ opened }: { opened: LoadedRun }) =>
  analysisOf(opened)?.isTooLarge && (
    <p className={styles.note}>This run is too large to repeat, so its causes were not tested.</p>
  )
