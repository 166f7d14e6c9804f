import { recordingStepLimit } from '../../../engine/record/recordingStepLimit.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import styles from './TimelineSlider.module.css'

/**
 * The box that marks the visible steps is at least this many pixels wide, so that it can be seen even in a long run.
 */
const MIN_WINDOW_WIDTH = 10

/**
 * Returns the number of steps that the overview strip represents, which is normally the whole run. While the run is
 * still being simulated, the length is rounded up to a whole batch of steps, so that the scale does not change
 * constantly.
 */
export function countStepsInTimelineOverview(run: Pick<LoadedRun, 'isRecording' | 'length' | 'protocol'>): number {
  const { isRecording, length, protocol } = run
  const batchSize = recordingStepLimit(protocol)
  return isRecording ? batchSize * Math.ceil((length + 1) / batchSize) : Math.max(1, length)
}

/** A thin strip that represents the whole run and marks the part that the axis shows. */
export function TimelineOverview({ opened, axis, y }: { opened: LoadedRun; axis: StepAxis; y: number }) {
  const total = countStepsInTimelineOverview(opened)
  const x = (step: number) => (step / total) * axis.width
  const width = Math.max(MIN_WINDOW_WIDTH, x(axis.last) - x(axis.first))
  const left = Math.min(axis.width - width, x((axis.first + axis.last) / 2) - width / 2)
  return (
    <g data-overview>
      <text className={styles.overviewName} x={-16} y={y + 4}>
        All steps
      </text>
      <rect className={styles.whole} y={y - 1.5} width={axis.width} height={3} rx={1.5} />
      <rect className={styles.recorded} y={y - 1.5} width={x(opened.length)} height={3} rx={1.5} />
      <rect className={styles.window} x={Math.max(0, left)} y={y - 4} width={width} height={8} rx={2.5} />
    </g>
  )
}
