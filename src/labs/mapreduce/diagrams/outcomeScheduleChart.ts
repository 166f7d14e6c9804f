import type { FinishedJobRun } from '../../../narration/mapreduce/story/jobSummary.ts'
import { findJobEnd, formatJobSeconds } from '../../../narration/story/jobFaults.ts'
import { countTimeChartSlots } from '../../../ui/diagram/TimeChart.tsx'
import type { TimeChartBar } from '../../../ui/diagram/TimeChartBars.tsx'
import { buildTaskScheduleChart } from './taskScheduleChart.ts'

/** Reduces the schedule to its bars, and marks the end of the original run. Times count as in the outcome's table. */
export function buildOutcomeScheduleChart({ end, recording, original }: FinishedJobRun, width: number) {
  const chart = buildTaskScheduleChart({ frame: end, recording }, width, 0)
  // A fetch of a few milliseconds would be an unlabeled sliver.
  const isVisible = ({ look, from_s, to_s }: TimeChartBar) => look !== 'group' || to_s - from_s > chart.now_s / 50
  const before_us = original && findJobEnd(original)?.time_us
  const marker = before_us ? { time_s: before_us / 1e6, label: `Original: ${formatJobSeconds(before_us)}` } : undefined
  return {
    ...chart,
    rows: chart.rows.map((row) => ({
      ...row,
      bars: row.bars.filter(isVisible),
      files: undefined,
      weight: countTimeChartSlots(row),
    })),
    links: [],
    marker,
    axisStep_s: Math.max(chart.axisStep_s, marker?.time_s ?? 0),
  }
}
