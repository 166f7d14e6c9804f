import type { CSSProperties } from 'react'
import styles from './LargeSlider.module.css'

/** More ticks than this would touch each other. */
const MAX_TICKS = 16

interface LargeSliderProps {
  label: string
  meaning: string
  /** The values in ascending order. They are evenly spaced on the track. */
  stops: readonly number[]
  /** The track is dotted beyond this value, and the thumb stops there. */
  limit?: number
  value: number
  onChange(value: number): void
}

/** A slider with a few stops, which shows its value on its thumb. */
export function LargeSlider({ label, meaning, stops, limit = Infinity, value, onChange }: LargeSliderProps) {
  const available = stops.filter((stop) => stop <= limit)
  const positionOf = (index: number) => index / Math.max(1, stops.length - 1)
  const index = stops.indexOf(value)
  const positions = { '--value': positionOf(index), '--limit': positionOf(available.length - 1) }
  return (
    <label className={styles.slider}>
      <span className={styles.caption}>
        <b>{label}</b> <span>{meaning}</span>
      </span>
      <span className={styles.scale} style={positions as CSSProperties}>
        <input
          type="range"
          min={1}
          max={stops.length}
          value={index + 1}
          aria-label={`${label}, ${meaning}`}
          aria-valuetext={String(value)}
          onChange={({ target }) => onChange(available[Math.min(target.valueAsNumber, available.length) - 1] ?? value)}
          data-own-keys
        />
        <span className={styles.track} aria-hidden="true">
          {stops.length <= MAX_TICKS &&
            available.map((stop, i) => (
              <i key={stop} style={{ left: `${100 * positionOf(i)}%` }} data-filled={i <= index || undefined} />
            ))}
          <span className={styles.thumb}>{value}</span>
        </span>
      </span>
    </label>
  )
}
