import { Check } from 'lucide-react'
import styles from './FinishedLessonTick.module.css'
import { useStudyProgress } from './studyProgress.ts'

/** A tick that follows the title of a built-in scenario if the student has finished it. */
export function FinishedLessonTick({ name }: { name: string }) {
  const isFinished = useStudyProgress(({ lessons }) => lessons.includes(name))
  return isFinished && <Check size={15} className={styles.tick} role="img" aria-label="finished" data-finished />
}
