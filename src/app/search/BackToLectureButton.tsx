import { Undo2, X } from 'lucide-react'
import { forgetLectureDetour, returnFromLectureDetour, useLectureDetour } from './lectureDetour.ts'
import styles from './SearchControls.module.css'

/** Stays on every page while a lecturer shows a search result. */
export function BackToLectureButton() {
  if (useLectureDetour() === undefined) return null
  return (
    <div className={styles.detour}>
      <button type="button" title="Back to the lecture (Backspace)" onClick={returnFromLectureDetour}>
        <Undo2 size={18} />
        Back to the lecture
      </button>
      <button type="button" aria-label="Stay here" title="Stay here" onClick={forgetLectureDetour}>
        <X size={18} />
      </button>
    </div>
  )
}
