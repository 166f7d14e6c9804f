import { Minus, Plus } from 'lucide-react'
import styles from './NumberStepper.module.css'

interface NumberStepperProps {
  label: string
  title: string
  value: number
  min: number
  max: number
  step?: number
  onChange(value: number): void
}

/** An input for a small integer parameter, with a minus and a plus button. */
export function NumberStepper({ label, title, value, min, max, step = 1, onChange }: NumberStepperProps) {
  return (
    <fieldset className={styles.parameter} title={title}>
      <legend className="visually-hidden">{title}</legend>
      <span aria-hidden="true">{label}</span>
      <span className={styles.stepper}>
        <button
          type="button"
          aria-label={`decrease ${label}`}
          disabled={value - step < min}
          onClick={() => onChange(value - step)}
        >
          <Minus size={13} aria-hidden="true" />
        </button>
        <output>{value}</output>
        <button
          type="button"
          aria-label={`increase ${label}`}
          disabled={value + step > max}
          onClick={() => onChange(value + step)}
        >
          <Plus size={13} aria-hidden="true" />
        </button>
      </span>
    </fieldset>
  )
}
