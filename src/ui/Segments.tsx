import styles from './Segments.module.css'

/** A row of buttons that selects one of a few values. */
export function Segments<V extends string>({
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
      {(Object.entries(options) as [V, string][]).map(([name, words]) => (
        <button key={name} type="button" aria-pressed={name === value} onClick={() => onChange(name)}>
          {words}
        </button>
      ))}
    </div>
  )
}
