import { ArrowRightLeft } from 'lucide-react'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { hasKeySteps } from '../../store/player/keySteps.ts'
import { toggleOpenedStep, useCanOpenStep, useOpenedStep } from '../../store/player/openedStep.ts'
import styles from './PresenterFooter.module.css'

export function OpenStepButton() {
  const [isOpen, canOpen] = [useOpenedStep() !== undefined, useCanOpenStep()]
  if (!useAtCursor(hasKeySteps)) return null
  return (
    <button
      type="button"
      className={`${styles.button} ${styles.openStep}`}
      aria-label="Open step"
      title={canOpen ? 'Open step (M)' : 'Reveal the answer first'}
      aria-pressed={isOpen}
      disabled={!canOpen}
      data-open-step
      onClick={toggleOpenedStep}
    >
      <ArrowRightLeft />
    </button>
  )
}
