import type { ReactNode } from 'react'
import type { SchedulerRunResult } from '../../../experiments/mesos/utilizationRun.ts'
import type { ElementSize } from '../../../ui/useSize.ts'
import { Gantt, scaleOf } from './Gantt.tsx'
import { readPlace, readTime } from './place.ts'
import { GRAIN_RUNS, outcomeFor, RUNS } from './useOutcomes.ts'

const MARGIN = 14

/**
 * Draws static partitioning next to the global scheduler, or next to Mesos for the workload in which MPI decides
 * slowly.
 */
export function drawFour(rest: string, size: ElementSize): ReactNode {
  const { load, now_us } = readPlace(rest).place
  const other = load === 'slow' ? 'mesos' : 'global'
  const shown = RUNS[load].filter(({ scheduler }) => scheduler === 'static' || scheduler === other)
  return rows(shown.map(outcomeFor), now_us, size)
}

export function drawGrain(rest: string, size: ElementSize): ReactNode {
  return rows(GRAIN_RUNS.map(outcomeFor), readTime(rest) ?? 0, size)
}

function rows(outcomes: readonly SchedulerRunResult[], now_us: number, { width, height }: ElementSize): ReactNode {
  const size = { width: width - 2 * MARGIN, height: height / outcomes.length }
  const scale = scaleOf(outcomes, size)
  return outcomes.map((outcome, i) => (
    <g key={`${outcome.scheduler} ${outcome.load}`} transform={`translate(${MARGIN} ${i * size.height})`}>
      <Gantt outcome={outcome} scale={scale} now_us={now_us} size={size} />
    </g>
  ))
}
