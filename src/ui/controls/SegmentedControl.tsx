import { typedObjectKeys } from '../../engine/text/collections.ts'
import type { ChoiceControlProps } from './LabeledSelect.tsx'
import styles from './SegmentedControl.module.css'

/** A row of buttons that selects one of a few values. */
export function SegmentedControl<V extends string>({ label, options, value, onChange }: ChoiceControlProps<V>) {
  return (
    <div className={styles.segments} role="group" aria-label={label}>
      {typedObjectKeys(options).map((name) => (
        <button key={name} type="button" aria-pressed={name === value} onClick={() => onChange(name)}>
          {options[name]}
        </button>
      ))}
    </div>
  )
}
