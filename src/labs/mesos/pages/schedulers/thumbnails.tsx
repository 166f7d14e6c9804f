import type { ReactNode } from 'react'
import {
  type ComparedSchedulerResults,
  getSchedulerRunResult,
  SCHEDULER_RUN_SPECS_BY_WORKLOAD,
  TASK_GRANULARITY_RUN_SPECS,
} from '../../../../page-models/mesos/schedulers/runs.ts'
import { schedulersUrlCodec, taskGranularityUrlCodec } from '../../../../page-models/mesos/schedulers/urlState.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { getSchedulerGanttScale, SchedulerGanttChart } from './SchedulerGanttChart.tsx'

const MARGIN = 14

/**
 * Draws the run with static partitioning above one other run. The other run uses Mesos for the `slow` workload, and the
 * global scheduler for all other workloads.
 */
export function drawSchedulersThumbnail(rest: string, size: ElementSize): ReactNode {
  const { load, now_us } = schedulersUrlCodec.read(rest)
  const other = load === 'slow' ? 'mesos' : 'global'
  const shown = SCHEDULER_RUN_SPECS_BY_WORKLOAD[load].filter(
    ({ scheduler }) => scheduler === 'static' || scheduler === other,
  )
  return drawRows(shown.map(getSchedulerRunResult), now_us, size)
}

export function drawGranularityThumbnail(rest: string, size: ElementSize): ReactNode {
  return drawRows(
    TASK_GRANULARITY_RUN_SPECS.map(getSchedulerRunResult),
    taskGranularityUrlCodec.read(rest).now_us,
    size,
  )
}

function drawRows(outcomes: ComparedSchedulerResults, now_us: number, { width, height }: ElementSize): ReactNode {
  const size = { width: width - 2 * MARGIN, height: height / outcomes.length }
  const scale = getSchedulerGanttScale(outcomes, size)
  return outcomes.map((outcome, i) => (
    <g key={`${outcome.scheduler} ${outcome.load}`} transform={`translate(${MARGIN} ${i * size.height})`}>
      <SchedulerGanttChart outcome={outcome} scale={scale} now_us={now_us} size={size} />
    </g>
  ))
}
