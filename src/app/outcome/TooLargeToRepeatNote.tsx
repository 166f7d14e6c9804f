import { experimentResults } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import styles from './OutcomeTable.module.css'

export const TooLargeToRepeatNote = ({ opened }: { opened: LoadedRun }) =>
  experimentResults.get(opened.recording)?.isTooLarge && (
    <p className={styles.note}>This run is too large to repeat, so its causes were not tested.</p>
  )
