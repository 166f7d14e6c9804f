import type { OpenRun } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { counterAt, formatPosition } from './counter.ts'
import styles from './Timeline.module.css'
import { flightWords, shortTime } from './words.ts'

/** A longer counter gets a smaller font. */
const MAX_CHARACTERS = 17

/** "Key step 6 of 8", "Step 8 of 16" or "End of run", and the simulated time. */
export function Count({ opened }: { opened: OpenRun }) {
  const { cursor, frame } = opened
  const pace = usePlayer((player) => player.steppingMode)
  const heading = usePlayer((player) => player.targetKeyStep)
  const { position, total = '' } = counterAt(opened, pace, heading ?? cursor)
  return (
    <>
      <p
        className={styles.steps}
        title={`${formatPosition(opened)} in All messages. ${flightWords(frame.inFlight.length)}.`}
        data-counter
        data-long={position.length + total.length > MAX_CHARACTERS || undefined}
      >
        <b>{position}</b> {total}
      </p>
      <p className={styles.time} title="Simulated time">
        t = {shortTime(frame.now_us)}
      </p>
    </>
  )
}
