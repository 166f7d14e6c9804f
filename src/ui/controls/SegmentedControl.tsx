import styles from './SegmentedControl.module.css'

/** A row of buttons that selects one of a few values. */
export function SegmentedControl<V extends string>({
  label,
  options,
  value,
  onChange,
}: {
  label: string
  options: Readonly<Record<V, string>>
  value: V
  onChange(value: V): void
}) {
  return (
    <div className={styles.segments} role="group" aria-label={label}>
      {(Object.entries(options) as [V, string][]).map(([name, text]) => (
        <button key={name} type="button" aria-pressed={name === value} onClick={() => onChange(name)}>
          {text}
        </button>
      ))}
    </div>
  )
}
