import type { RunMeasure } from '../../../narration/story/labStory.ts'
import { FactNumber } from '../../../ui/stage/FactNumber.tsx'
import styles from './ChordStage.module.css'

/** Explains the numbered marks on a broken ring. The numbers are those of the outcome's table. */
export function ChordOutcomeNotes({ facts }: { facts: readonly RunMeasure[] }) {
  const marked = facts.filter(({ evidence = [] }) => evidence.length > 0)
  return (
    <ul className={styles.notes} data-outcome-notes>
      {marked.map(({ label, value, note, isBad }, i) => (
        <li key={label}>
          <FactNumber number={i + 1} isBad={isBad} />
          <p>
            <b>{note?.title ?? label}</b> {note?.text ?? value}
          </p>
        </li>
      ))}
    </ul>
  )
}
