import styles from './LabeledSelect.module.css'

/** A labeled dropdown for a parameter with a few named values. */
export function LabeledSelect<V extends string>({
  label,
  options,
  value,
  onChange,
}: {
  label: string
  /** The display text of each value. */
  options: Readonly<Record<V, string>>
  value: V
  onChange(value: V): void
}) {
  return (
    <label className={styles.choice}>
      {label}
      <select aria-label={label} value={value} onChange={({ target }) => onChange(target.value as V)}>
        {(Object.entries(options) as [V, string][]).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}
