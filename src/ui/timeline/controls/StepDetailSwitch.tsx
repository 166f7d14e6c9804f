import { memo } from 'react'
import { useAtCursor } from '../../../store/player/atCursor.ts'
import { hasKeySteps } from '../../../store/player/keySteps.ts'
import { closeOpenedStep, toggleOpenedStep, useCanOpenStep, useOpenedStep } from '../../../store/player/openedStep.ts'
import { switchSteppingMode, useSteppingMode } from '../../../store/player/player.ts'
import type { SteppingMode } from '../../../store/player/stops.ts'
import styles from './StepDetailSwitch.module.css'

interface StepDetailSwitchProps {
  /** A small footer has space only for "Open step". The panel with the diagram then has the whole switch. */
  readonly place: 'footer' | 'panel'
  readonly className?: string | undefined
}

/** Chooses where → stops: at key steps, at the messages of one key step, or at every message. */
export const StepDetailSwitch = memo(function StepDetailSwitch({ place, className = '' }: StepDetailSwitchProps) {
  const [current, isOpen, canOpen] = [useSteppingMode(), useOpenedStep() !== undefined, useCanOpenStep()]
  const renderMode = (mode: SteppingMode, label: string, hint: string) => (
    <button
      type="button"
      className={styles.mode}
      title={hint}
      aria-pressed={!isOpen && mode === current}
      onClick={() => (isOpen ? closeOpenedStep(mode) : switchSteppingMode(mode))}
    >
      {label}
    </button>
  )
  if (!useAtCursor(hasKeySteps)) return null
  return (
    <div className={`${styles.switch} ${styles[place]} ${className}`} role="group" aria-label="Level of detail">
      {renderMode('keySteps', 'Main steps', 'Stop only at the important steps (B)')}
      <button
        type="button"
        title="Go through the messages of this step (M)"
        aria-pressed={isOpen}
        disabled={!canOpen}
        data-open-step
        onClick={toggleOpenedStep}
      >
        Open step
      </button>
      {renderMode('events', 'All messages', 'Stop at every message (B)')}
    </div>
  )
})
