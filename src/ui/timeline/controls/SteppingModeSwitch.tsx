import { hasKeySteps } from '../../../store/player/keySteps.ts'
import { switchSteppingMode, useSteppingMode } from '../../../store/player/player.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import styles from './SteppingModeSwitch.module.css'

const MODES = [
  { mode: 'keySteps', label: 'Main steps', hint: 'Stop only at the important steps (B)' },
  { mode: 'events', label: 'All messages', hint: 'Stop at every message (B)' },
] as const

/** Chooses whether → goes to the next key step or to the next message. Absent in a run without key steps. */
export function SteppingModeSwitch({ opened }: { opened: LoadedRun }) {
  const current = useSteppingMode()
  if (!hasKeySteps(opened)) return null
  return (
    <div className={styles.switch} role="group" aria-label="Stepping mode">
      {MODES.map(({ mode, label, hint }) => (
        <button
          key={mode}
          type="button"
          title={hint}
          aria-pressed={mode === current}
          onClick={() => switchSteppingMode(mode)}
        >
          {label}
        </button>
      ))}
    </div>
  )
}
