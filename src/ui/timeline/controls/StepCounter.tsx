import { usePlayer } from '../../../store/player/player.ts'
import type { OpenRun } from '../../../store/session/openRun.ts'
import styles from '../Timeline.module.css'
import { formatInFlightCount, formatShortSimulatedTime } from '../timelineText.ts'
import { formatStepPosition, getStepCounterText } from './stepCounterText.ts'

/** A longer counter gets a smaller font. */
const MAX_CHARACTERS = 17

/** "Key step 6 of 8", "Step 8 of 16" or "End of run", and the simulated time. */
export function StepCounter({ opened }: { opened: OpenRun }) {
  const { cursor, frame } = opened
  const pace = usePlayer((player) => player.steppingMode)
  const heading = usePlayer((player) => player.targetKeyStep)
  const { position, total = '' } = getStepCounterText(opened, pace, heading ?? cursor)
  return (
    <>
      <p
        className={styles.steps}
        title={`${formatStepPosition(opened)} in All messages. ${formatInFlightCount(frame.inFlight.length)}.`}
        data-counter
        data-long={position.length + total.length > MAX_CHARACTERS || undefined}
      >
        <b>{position}</b> {total}
      </p>
      <p className={styles.time} title="Simulated time">
        t = {formatShortSimulatedTime(frame.now_us)}
      </p>
    </>
  )
}
