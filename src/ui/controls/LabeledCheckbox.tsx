interface LabeledCheckboxProps {
  label: string
  checked: boolean
  onChange(checked: boolean): void
  className?: string
}

/** A checkbox followed by its label. Data attributes are passed on to the `<label>` element. */
export function LabeledCheckbox({ label, checked, onChange, ...attributes }: LabeledCheckboxProps) {
  return (
    <label {...attributes}>
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  )
}
