import { ChevronLeft, ChevronRight, Pause, Play, SkipBack } from 'lucide-react'
import { memo } from 'react'
import { usePlayer } from '../../../store/player/player.ts'
import { IconButton } from '../../controls/IconButton.tsx'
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
      <IconButton
        className={`${styles.button} ${styles.jump}`}
        label="Go to start"
        shortcut="Home"
        disabled={atStart}
        onClick={toStart}
      >
        <SkipBack size={15} fill="currentColor" />
      </IconButton>
      <IconButton className={styles.button} label="Step back" shortcut="←" disabled={atStart} onClick={back}>
        <ChevronLeft size={22} strokeWidth={2.4} />
      </IconButton>
      <button
        type="button"
        className={`${styles.button} ${styles.play}`}
        aria-label={playing ? 'Pause' : 'Play'}
        title={playing ? 'Pause (Space)' : atLastStop ? 'Play from the start (Space)' : 'Play (Space)'}
        disabled={atStart && atLastStop}
        onClick={toggle}
      >
        {playing ? (
          <Pause size={20} fill="currentColor" strokeWidth={1.4} />
        ) : (
          <Play size={20} fill="currentColor" className={styles.triangle} />
        )}
      </button>
      <IconButton className={styles.button} label="Step forward" shortcut="→" disabled={atLastStop} onClick={forward}>
        <ChevronRight size={22} strokeWidth={2.4} />
      </IconButton>
      <PlaybackSpeedMenu />
    </div>
  )
})
