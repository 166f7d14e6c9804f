import type { Address } from '../../engine/kernel/role.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState, type SparkTask } from '../../protocols/spark/state.ts'
import { defaultTimelineLaneProvider } from '../../scene/timeline/defaultLanes.ts'
import type { GanttTaskBar, TimelineLaneProvider } from '../../scene/timeline/spaceTimeLayout.ts'

function createTaskBar(task: SparkTask, from: number): GanttTaskBar {
  const { executor, stage, partition, attempt, computes } = task
  const isRerun = attempt > 0 || computes.some(({ recomputed }) => recomputed === 'lost')
  return {
    id: `${executor} ${from}`,
    address: executor,
    from,
    to: Number.POSITIVE_INFINITY,
    label: `Stage ${stage}, task ${partition}${attempt > 0 ? ', rerun' : ''}`,
    shortLabels: [`Stage ${stage}, task ${partition}`, `Stage ${stage}`],
    tone: isRerun ? 'again' : 'plain',
  }
}

/**
 * Returns one timeline bar for each task that an executor ran. A bar is marked as failed if its task ended without a
 * result.
 */
function listTaskBars(recording: Recording, length: number): GanttTaskBar[] {
  const bars: GanttTaskBar[] = []
  const running = new Map<Address, { readonly task: SparkTask; readonly bar: number }>()
  for (const { after, index, node, statusAfter } of recording.steps.slice(0, length) as Step<SparkNodeState>[]) {
    if (node === null || after?.role !== 'executor') continue
    const task = statusAfter === 'crashed' ? undefined : after.running?.task
    const open = running.get(node)
    if (task?.sequence === open?.task.sequence) continue
    if (open !== undefined) {
      const bar = bars[open.bar] as GanttTaskBar
      bars[open.bar] = { ...bar, to: index, tone: after.history[open.task.id] ? bar.tone : 'failed' }
    }
    if (task === undefined) running.delete(node)
    else running.set(node, { task, bar: bars.push(createTaskBar(task, index)) - 1 })
  }
  return bars
}

/** One lane for each executor, with one bar for each task. */
export const sparkTimelineLanes: TimelineLaneProvider = {
  ...defaultTimelineLaneProvider,
  lanes: (recording) => withoutItem(recording.addressesAt(0), SPARK_DRIVER_ADDRESS),
  formatLane: (address) => `executor ${address}`,
  bars: listTaskBars,
}
