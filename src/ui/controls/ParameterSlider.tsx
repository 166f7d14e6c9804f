import type { CSSProperties } from 'react'
import { createArray } from '../../engine/text/collections.ts'
import styles from './ParameterSlider.module.css'

/** A slider with more values than this has no tick marks. */
const MAX_TICKS = 16

/** A slider for an integer parameter, labeled with the parameter's letter and a description. */
export function ParameterSlider({
  letter,
  description,
  value,
  min = 1,
  max,
  text = String(value),
  onChange,
}: {
  letter?: string
  description: string
  value: number
  min?: number
  max: number
  /** The text next to the slider. Defaults to the value. */
  text?: string
  onChange(value: number): void
}) {
  const steps = Math.max(1, max - min)
  return (
    <label className={styles.slider}>
      {letter !== undefined && <b>{letter}</b>}
      <span>{description}</span>
      <span className={styles.control}>
        {max - min < MAX_TICKS && (
          <span className={styles.ticks} aria-hidden="true">
            {createArray(max - min + 1, (i) => (
              <i key={i} />
            ))}
          </span>
        )}
        <input
          type="range"
          min={min}
          max={max}
          value={value}
          aria-label={letter === undefined ? description : `${letter}, ${description}`}
          aria-valuetext={text}
          style={{ '--filled': `${((value - min) / steps) * 100}%` } as CSSProperties}
          onChange={(event) => onChange(Number(event.target.value))}
          data-own-keys
        />
      </span>
      <output>{text}</output>
    </label>
  )
}
