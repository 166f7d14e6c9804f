import type { EntryReading } from '../../problems/parseEntry.ts'
import { Button } from '../../ui/controls/Button.tsx'
import styles from './EntryReadings.module.css'

interface EntryReadingsProps {
  readonly readings: readonly EntryReading[] | undefined
  /** The id of the field. It gets the focus back, because the buttons disappear. */
  readonly fieldId: string
  onChoose(text: string): void
}

/** Lets the student choose what an ambiguous separator means. */
export function EntryReadings({ readings, fieldId, onChoose }: EntryReadingsProps) {
  if (readings === undefined) return null
  const choose = (text: string) => {
    document.getElementById(fieldId)?.focus()
    onChoose(text)
  }
  return (
    <div className={styles.readings}>
      {readings.map(({ label, text }) => (
        <Button key={label} onClick={() => choose(text)}>
          I mean {label}
        </Button>
      ))}
    </div>
  )
}
