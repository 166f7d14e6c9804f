import { useIsInPredictMode } from '../../features/predict/quizControls.ts'
import { startClockAt } from '../../store/clock/clock.ts'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { closePanel } from '../../store/panel.ts'
import { builtInScenarioNameOf, type RunWithoutCursor } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import styles from './Build.module.css'

interface BuildInstructionProps {
  readonly opened: RunWithoutCursor
  readonly isSteppingThrough: boolean
}

function returnToClock(): void {
  closePanel()
  startClockAt(getRunOfMainSession()?.cursor ?? 0)
}

/** The one line that names the gestures of a system in "Build your own", or that leads back from a replay. */
export function BuildInstruction({ opened, isSteppingThrough }: BuildInstructionProps) {
  const isPredicting = useIsInPredictMode()
  if (useImageCaptureStatus((status) => status.isCapturing) || isPredicting) return null
  if (isSteppingThrough)
    return (
      <p className={styles.instruction}>
        Act at any step, or{' '}
        <button type="button" onClick={returnToClock}>
          let the clock run
        </button>
        .
      </p>
    )
  return (
    <p className={styles.instruction} data-instruction>
      {getCachedBuiltInScenario(builtInScenarioNameOf(opened))?.summary}
    </p>
  )
}
