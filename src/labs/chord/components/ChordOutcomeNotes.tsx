import type { OutcomeRow } from '../../../narration/causes/outcomeTable.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { FactNumber } from '../../../ui/stage/FactNumber.tsx'
import { layOutOutcomeNotes } from '../layout/outcomeNotes.ts'
import type { RingAsideLayout } from '../layout/stageLayout.ts'
import type { ChordScene } from '../scene.ts'
import styles from './ChordStage.module.css'

interface ChordOutcomeNotesProps {
  facts: readonly OutcomeRow[]
  scene: ChordScene
  aside: RingAsideLayout
}

/** Explains the evidence on a broken ring. The numbers are those of the outcome's table. */
export function ChordOutcomeNotes({ facts, scene, aside }: ChordOutcomeNotesProps) {
  const notes = layOutOutcomeNotes(facts, scene, aside)
  return (
    <>
      <ul className={styles.notes} data-outcome-notes>
        {notes.map(({ fact: { label, text, note, isBad }, number, y, leader }) => (
          <li key={label} style={{ top: y - aside.y }}>
            <FactNumber number={number} isBad={isBad} />
            <p>
              <b className={leader && styles.withLeader}>{note?.title ?? label}</b> {note?.text ?? text}
            </p>
          </li>
        ))}
      </ul>
      <svg className={styles.leaders} style={{ left: -aside.x, top: -aside.y }} aria-hidden="true">
        {notes.map(
          ({ fact: { label }, leader }) =>
            leader && <polyline key={label} points={leader.map(formatSvgPoint).join(' ')} data-leader={label} />,
        )}
      </svg>
    </>
  )
}
