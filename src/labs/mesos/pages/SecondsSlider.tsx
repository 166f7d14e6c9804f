import styles from './playback.module.css'

interface SecondsSliderProps {
  now_s: number
  last_s: number
  onGo(to_s: number): void
}

/** A slider that moves a page's playhead in whole seconds. */
export function SecondsSlider({ now_s, last_s, onGo }: SecondsSliderProps) {
  return (
    <input
      type="range"
      className={styles.slider}
      aria-label="Time"
      aria-valuetext={`${now_s} of ${last_s} seconds`}
      max={last_s}
      value={now_s}
      onChange={({ currentTarget }) => onGo(currentTarget.valueAsNumber)}
    />
  )
}
