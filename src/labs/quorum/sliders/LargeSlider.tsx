import type { CSSProperties, KeyboardEvent } from 'react'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'

import styles from './LargeSlider.module.css'

const OWN_KEYS = /^(Arrow|Home$|End$)/

/**
 * Stops presses of the arrow keys, Home and End from bubbling up from the slider. Otherwise the page would use them to
 * step through the run.
 */
function keepKeys(event: KeyboardEvent): void {
  if (OWN_KEYS.test(event.key)) event.stopPropagation()
}

interface LargeQuorumSliderProps {
  letter: string
  meaning: string
  value: number
  max: number
  onChange(value: number): void
}

/** A slider from 1 to `max`.  */
export function LargeQuorumSlider({ letter, meaning, value, max, onChange }: LargeQuorumSliderProps) {
  const position = (at: number) => (at - 1) / Math.max(1, max - 1)
  return (
    <label className={styles.slider}>
      <b>{letter}</b>
      <span className={styles.meaning}>{meaning}</span>
      <span className={styles.scale} style={{ '--value': position(value) } as CSSProperties}>
        <input
          type="range"
          min={1}
          max={max}
          value={value}
          aria-label={`${letter}, ${meaning}`}
          onChange={(event) => onChange(Number(event.target.value))}
          onKeyDown={keepKeys}
          data-own-keys
        />
        <span className={styles.track} aria-hidden="true">
          {inclusiveIntegerRange(1, max).map((tick) => (
            <i key={tick} style={{ left: `${100 * position(tick)}%` }} data-filled={tick <= value || undefined} />
          ))}
          <span className={styles.thumb}>{value}</span>
        </span>
      </span>
    </label>
  )
}
