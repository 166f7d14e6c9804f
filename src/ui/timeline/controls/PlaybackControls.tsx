import { ChevronLeft, ChevronRight, Pause, Play, SkipBack } from 'lucide-react'
import { memo } from 'react'
import { usePlayer } from '../../../store/player/player.ts'
import styles from './PlaybackControls.module.css'
import { PlaybackSpeedMenu } from './PlaybackSpeedMenu.tsx'

/** The buttons for go to start, step back, play and step forward, and the speed menu. */
export const PlaybackControls = memo(function PlaybackControls({
  atStart,
  atLastStop,
}: {
  atStart: boolean
  /** Whether there is no later step to move to. */
  atLastStop: boolean
}) {
  const playing = usePlayer((player) => player.playing)
  const { back, forward, toStart, toggle } = usePlayer.getState()
  return (
    <div className={styles.transport} role="group" aria-label="Playback">
      <button
        type="button"
        className={`${styles.button} ${styles.jump}`}
        aria-label="Go to start"
        title="Go to start (Home)"
        disabled={atStart}
        onClick={toStart}
      >
        <SkipBack size={15} fill="currentColor" aria-hidden="true" />
      </button>
      <button
        type="button"
        className={styles.button}
        aria-label="Step back"
        title="Step back (←)"
        disabled={atStart}
        onClick={back}
      >
        <ChevronLeft size={22} strokeWidth={2.4} aria-hidden="true" />
      </button>
      <button
        type="button"
        className={`${styles.button} ${styles.play}`}
        aria-label={playing ? 'Pause' : 'Play'}
        title={playing ? 'Pause (Space)' : atLastStop ? 'Play from the start (Space)' : 'Play (Space)'}
        disabled={atStart && atLastStop}
        onClick={toggle}
      >
        {playing ? (
          <Pause size={20} fill="currentColor" strokeWidth={1.4} aria-hidden="true" />
        ) : (
          <Play size={20} fill="currentColor" className={styles.triangle} aria-hidden="true" />
        )}
      </button>
      <button
        type="button"
        className={styles.button}
        aria-label="Step forward"
        title="Step forward (→)"
        disabled={atLastStop}
        onClick={forward}
      >
        <ChevronRight size={22} strokeWidth={2.4} aria-hidden="true" />
      </button>
      <PlaybackSpeedMenu />
    </div>
  )
})
