import { Check, CircleHelp, X } from 'lucide-react'
import type { ExamProblemStatus } from './examStatus.ts'
import styles from './MockExam.module.css'

export const ExamProblemNumber = ({ index, status }: { index: number; status: ExamProblemStatus['status'] }) => (
  <span className={styles.number} data-status={status}>
    {index + 1}
    {status === 'unfinished' && <CircleHelp />}
    {status === 'correct' && <Check />}
    {status === 'incorrect' && <X />}
  </span>
)
