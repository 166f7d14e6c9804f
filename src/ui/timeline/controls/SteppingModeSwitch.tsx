import { hasKeySteps } from '../../../store/player/keySteps.ts'
import { usePlayer } from '../../../store/player/player.ts'
import type { OpenRun } from '../../../store/session/openRun.ts'
import styles from './SteppingModeSwitch.module.css'

const MODES = [
  { pace: 'beats', label: 'Key steps', hint: 'Stop only at the important steps (B)' },
  { pace: 'events', label: 'All messages', hint: 'Stop at every message (B)' },
] as const

/** Chooses whether → goes to the next key step or to the next message. Absent in a run without key steps. */
export function SteppingModeSwitch({ opened }: { opened: OpenRun }) {
  const current = usePlayer((player) => player.steppingMode)
  if (!hasKeySteps(opened)) return null
  return (
    <div className={styles.switch} role="group" aria-label="Stepping mode">
      {MODES.map(({ pace, label, hint }) => (
        <button
          key={pace}
          type="button"
          title={hint}
          aria-pressed={pace === current}
          onClick={() => usePlayer.getState().setSteppingMode(pace)}
        >
          {label}
        </button>
      ))}
    </div>
  )
}
