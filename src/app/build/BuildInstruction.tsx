import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { builtInScenarioNameOf, type RunWithoutCursor } from '../../store/session/openRun.ts'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import styles from './Build.module.css'

interface BuildInstructionProps {
  readonly opened: RunWithoutCursor
  readonly isSteppingThrough: boolean
}

/** The one line that names the gestures of a system in "Build your own", or that leads back from a replay. */
export function BuildInstruction({ opened, isSteppingThrough }: BuildInstructionProps) {
  if (useImageCaptureStatus((status) => status.isCapturing)) return null
  if (isSteppingThrough)
    return (
      <p className={styles.instruction}>
        Pause the replay to act at this step, or{' '}
        <button type="button" onClick={() => jumpToStep(opened.length)}>
          skip to the end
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
