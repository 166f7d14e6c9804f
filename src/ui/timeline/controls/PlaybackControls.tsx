import { ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react'
import { memo } from 'react'
import { stepThroughOpenedStep } from '../../../store/player/openedStep.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { closeSummaryOrStepBack, showSummary, useIsSummaryOffered } from '../../../store/summary.ts'
import { IconButton } from '../../controls/IconButton.tsx'
import { registerNextButtonSlot } from './nextButtonSlot.ts'
import styles from './PlaybackControls.module.css'

// React skips an element that is the same object as before.
const BACK_ICON = <ChevronLeft size={18} strokeWidth={2.2} />
const NEXT_ICON = <ChevronRight size={18} strokeWidth={2.2} />
const PAUSE_ICON = <Pause size={14} fill="currentColor" strokeWidth={1.4} />
const PLAY_ICON = <Play size={14} fill="currentColor" className={styles.triangle} />

/** The buttons for step back, play and Next. */
export const PlaybackControls = memo(function PlaybackControls({
  atStart,
  atLastStop,
}: {
  atStart: boolean
  /** Whether there is no later step to move to. */
  atLastStop: boolean
}) {
  const playing = usePlayer((player) => player.playing)
  const offersSummary = useIsSummaryOffered()
  const { forward, toggle } = usePlayer.getState()
  return (
    <div className={styles.transport} role="group" aria-label="Playback">
      <IconButton
        className={styles.button}
        label="Step back"
        shortcut="←"
        disabled={atStart}
        onClick={() => stepThroughOpenedStep(-1) || closeSummaryOrStepBack()}
      >
        {BACK_ICON}
      </IconButton>
      <button
        type="button"
        className={styles.button}
        aria-label={playing ? 'Pause' : 'Play'}
        title={playing ? 'Pause (Space)' : atLastStop ? 'Play from the start (Space)' : 'Play (Space)'}
        disabled={atStart && atLastStop}
        onClick={toggle}
      >
        {playing ? PAUSE_ICON : PLAY_ICON}
      </button>
      <button
        type="button"
        className={`${styles.button} ${styles.next}`}
        aria-label={offersSummary ? 'Show the summary' : 'Next step'}
        title={offersSummary ? 'Show the summary' : 'Next step (→)'}
        data-next-step
        disabled={atLastStop && !offersSummary}
        onClick={offersSummary ? showSummary : () => stepThroughOpenedStep(1) || forward()}
      >
        {offersSummary ? 'Summary' : 'Next'}
        {offersSummary || NEXT_ICON}
      </button>
      <div ref={registerNextButtonSlot} className={styles.slot} />
    </div>
  )
})
