import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { useNeedsDecisionsFile } from './decisionsFile.ts'
import { downloadDecisions } from './downloads.ts'
import styles from './GradingPage.module.css'
import { useGrading } from './gradingStore.ts'

/** Only a file keeps the decisions if the teacher forgets the password, or if the browser deletes its storage. */
export function DecisionsReminder({ assignment }: { assignment: LectureDocument }) {
  const decisions = useGrading((state) => state.decisions)
  const isNeeded = useNeedsDecisionsFile(decisions)
  return (
    <p className={styles.reminder} data-needed={isNeeded}>
      Your latest decisions are not saved to a file.{' '}
      <button
        type="button"
        className={styles.link}
        onClick={() => decisions && downloadDecisions(assignment, decisions)}
      >
        Download them
      </button>
    </p>
  )
}
