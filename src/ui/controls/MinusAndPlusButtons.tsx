import { Minus, Plus } from 'lucide-react'
import type { PropsWithChildren } from 'react'

/** The props of a control for a number that the user changes in fixed steps. */
export interface PlusMinusNumberControlProps {
  label: string
  value: number
  /** Defaults to 1. */
  min?: number
  max: number
  step?: number
  onChange(value: number): void
}

/** A button that decreases a number and a button that increases it, with `children` between them. */
export function MinusAndPlusButtons({
  label,
  value,
  min = 1,
  max,
  step = 1,
  onChange,
  children,
}: PropsWithChildren<PlusMinusNumberControlProps>) {
  return (
    <>
      <button
        type="button"
        aria-label={`decrease ${label}`}
        disabled={value - step < min}
        onClick={() => onChange(value - step)}
      >
        <Minus size={13} />
      </button>
      {children}
      <button
        type="button"
        aria-label={`increase ${label}`}
        disabled={value + step > max}
        onClick={() => onChange(value + step)}
      >
        <Plus size={13} />
      </button>
    </>
  )
}
