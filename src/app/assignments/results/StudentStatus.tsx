import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import { countUndecidedAnswers, type StatusLabel } from './classStatus.ts'
import styles from './GradingPage.module.css'

/** A score that is not final reads "6 + ?". */
export function Score({ student }: { student: MarkedStudent }) {
  return (
    <>
      <b>{student.score}</b> {countUndecidedAnswers(student) > 0 ? '+ ?' : `of ${student.max}`}
    </>
  )
}

export function StatusLabels({ labels }: { labels: readonly StatusLabel[] }) {
  return labels.map(({ text, needsTeacher }) => (
    <span key={text} className={needsTeacher ? styles.undecided : styles.label}>
      {text}
    </span>
  ))
}
