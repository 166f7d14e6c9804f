interface LabeledCheckboxProps {
  label: string
  checked: boolean
  disabled?: boolean
  onChange(checked: boolean): void
  className?: string
}

/** A checkbox followed by its label. Data attributes are passed on to the `<label>` element. */
export function LabeledCheckbox({ label, checked, disabled, onChange, ...attributes }: LabeledCheckboxProps) {
  return (
    <label {...attributes}>
      <input
        type="checkbox"
        checked={checked}
        disabled={disabled}
        onChange={(event) => onChange(event.target.checked)}
      />
      {label}
    </label>
  )
}
