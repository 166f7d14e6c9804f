import { usePlayer } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { describeRepairRace } from '../model/repairHistory.ts'
import styles from './pageControls.module.css'

export const WAIT_CONTROL_HEIGHT = 56

/** Shows the race between crashes and repair, and lets time pass until its next phase. */
export function HdfsWaitControl({ opened: { frame, recording, scenario, isRecording } }: { opened: MapReduceRun }) {
  const { phase, text, progress, endStep } = describeRepairRace(frame, recording.steps, scenario.config.timeout_s)
  return (
    <div className={styles.clock} data-phase={phase}>
      <Button
        weight="solid"
        aria-disabled={!endStep}
        onClick={() => endStep && usePlayer.getState().animateTo(endStep)}
      >
        {phase === 'copying' ? 'Wait for the copy' : 'Wait for the timeout'}
      </Button>
      <div>
        {/* The text depends on later steps. */}
        <output>{!isRecording && text}</output>
        <progress value={progress} aria-hidden="true" />
      </div>
    </div>
  )
}
