import styles from './LabeledSelect.module.css'

/** The props of a control that selects one of a few values. */
export interface ChoiceControlProps<V extends string> {
  label: string
  /** The display text of each value. */
  options: Readonly<Record<V, string>>
  value: V
  onChange(value: V): void
}

/** A labeled dropdown for a parameter with a few named values. */
export function LabeledSelect<V extends string>({ label, options, value, onChange }: ChoiceControlProps<V>) {
  return (
    <label className={styles.choice}>
      <span>{label}</span>
      <select aria-label={label} value={value} onChange={({ target }) => onChange(target.value as V)}>
        {Object.entries<string>(options).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}
