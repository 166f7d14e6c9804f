import { usePlayer } from '../../../store/player/player.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { describeRepairRace } from '../model/repairHistory.ts'
import styles from './pageControls.module.css'

/** Whether the screen's task is to destroy several disks, so that the student may wait for a repair between them. */
export function useIsRaceAgainstRepair({ allowed = [] }: MapReduceRun['scenario']): boolean {
  const destroysDisks = useLectureTask()?.show?.diskFailure === true
  return destroysDisks && allowed.some((move) => move.do === 'crash' && move.times > 1)
}

/** Shows the race between crashes and repair, and lets time pass until the next copy has arrived. */
export function HdfsWaitControl({ opened: { frame, recording, scenario, isRecording } }: { opened: MapReduceRun }) {
  if (!useIsRaceAgainstRepair(scenario)) return null
  const raceAt = (step: number) => describeRepairRace(recording.frame(step), recording.steps, scenario.config.timeout_s)
  const { phase, text, progress, endStep } = raceAt(frame.cursor)
  const waitUntil = (end: number) => usePlayer.getState().animateTo((phase === 'waiting' && raceAt(end).endStep) || end)
  return (
    <div className={styles.clock} data-phase={phase}>
      {/* The text depends on later steps. */}
      <output>{!isRecording && text}</output>
      <progress value={progress} aria-hidden="true" />
      <Button weight="solid" aria-disabled={!endStep} onClick={() => endStep && waitUntil(endStep)}>
        Wait for the repair
      </Button>
    </div>
  )
}
