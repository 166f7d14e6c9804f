import type { StudentGrade } from '../../../assignments/grades.ts'
import styles from './GradingPage.module.css'

/** Follows a student's score if that score is not final. */
export function UndecidedBadge({ student }: { student: StudentGrade }) {
  const count = student.items.filter(({ undecided }) => undecided).length
  return count > 0 && <span className={styles.undecided}>{count} undecided</span>
}
