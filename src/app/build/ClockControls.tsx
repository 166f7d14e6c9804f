import { RotateCcw } from 'lucide-react'
import { startClockAt } from '../../store/clock/clock.ts'
import { useClock } from '../../store/clock/clockState.ts'
import { toggleClock } from '../../store/clock/toggleClock.ts'
import { useSession } from '../../store/session/session.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { IconButton } from '../../ui/controls/IconButton.tsx'
import { usePrefersReducedMotion } from '../../ui/hooks/usePrefersReducedMotion.ts'
import { useTextOfSimulatedTime } from '../../ui/hooks/useSimulatedTime.ts'
import { PlaybackSpeedMenu } from '../../ui/timeline/controls/PlaybackSpeedMenu.tsx'
import styles from './Build.module.css'
import { formatClockTime } from './formatClockTime.ts'

/** The clock's main button, its time and its speed. */
export function ClockControls() {
  const isSettled = useSession(({ opened }) => opened?.cursor === opened?.length && !opened?.isRecording)
  const isComplete = useSession(({ opened }) => opened?.recording.complete)
  const isPaused = useClock((clock) => clock.isPaused)
  const isRunning = useClock((clock) => clock.isRunning)
  const isMotionReduced = usePrefersReducedMotion()
  const state = isSettled ? 'settled' : isRunning ? 'running' : isPaused || isMotionReduced ? 'paused' : 'waiting'
  const stepsByHand = isMotionReduced && !isSettled
  return (
    <div className={styles.clock} role="group" aria-label="Clock" data-clock={state}>
      <Button weight="solid" onClick={toggleClock}>
        {isSettled ? 'Run again' : stepsByHand ? 'Next' : isPaused ? 'Play' : 'Pause'}
      </Button>
      <IconButton className={styles.again} label="Run again" inert={isSettled} onClick={() => startClockAt(0)}>
        <RotateCcw size={16} />
      </IconButton>
      <p className={styles.time}>
        <ClockTime />
        <small>{isSettled && !isComplete ? 'stopped' : state}</small>
      </p>
      {!isMotionReduced && <PlaybackSpeedMenu />}
    </div>
  )
}

function ClockTime() {
  const end_us = useSession(({ opened }) => opened?.recording.steps.at(-1)?.time_us ?? 0)
  const label = useTextOfSimulatedTime((now_us) => formatClockTime(now_us, end_us))
  return <b ref={label} role="timer" aria-label="Simulated time" translate="no" />
}
