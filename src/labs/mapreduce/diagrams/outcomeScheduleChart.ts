import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { FinishedJobRun } from '../../../narration/mapreduce/story/jobSummary.ts'
import { findJobEnd } from '../../../narration/story/jobFaults.ts'
import { formatOutcomeTime } from '../../../narration/story/outcome.ts'
import { countTimeChartSlots, type TimeChartBar } from '../../../ui/diagram/timeChartRows.ts'
import { listWorkerEvents } from '../model/taskSchedule.ts'
import { buildTaskScheduleChart } from './taskScheduleChart.ts'

/** Reduces the schedule to its bars, and marks the end of the original run. Times count as in the outcome's table. */
export function buildOutcomeScheduleChart(
  { end, recording, original }: Pick<FinishedJobRun, 'end' | 'recording' | 'original'>,
  width: number,
) {
  const chart = buildTaskScheduleChart({ frame: end, recording }, width, 0)
  // A fetch of a few milliseconds would be an unlabeled sliver.
  const isVisible = ({ look, from_s, to_s }: TimeChartBar) => look !== 'group' || to_s - from_s > chart.now_s / 50
  const events = listWorkerEvents(end, recording, 0)
  const crashOf = (node = '') =>
    isNodeCrashed(end, node)
      ? events.findLast(({ kind, worker }) => kind === 'crash' && worker === node)?.time_s
      : undefined
  const before_us = original && findJobEnd(original)?.time_us
  const marker = before_us ? { time_s: before_us / 1e6, label: `Original: ${formatOutcomeTime(before_us)}` } : undefined
  return {
    ...chart,
    rows: chart.rows.map((row) => ({
      ...row,
      bars: withOutage(row.bars.filter(isVisible), crashOf(row.node), chart.now_s),
      files: undefined,
      weight: countTimeChartSlots(row),
    })),
    links: [],
    marker,
    axisStep_s: Math.max(chart.axisStep_s, marker?.time_s ?? 0),
  }
}

/** Adds the time since a worker's crash. That bar names the attempts whose own bars are too short for a label. */
function withOutage(bars: TimeChartBar[], crash_s: number | undefined, now_s: number): TimeChartBar[] {
  if (crash_s === undefined || crash_s >= now_s) return bars
  const brief = bars.filter(({ look, from_s, to_s }) => look === 'failed' && to_s - from_s < now_s / 20)
  const losses = brief.map(({ labels }) => labels[0]?.replace(',', '')).join(', ')
  const labels = [...(losses ? [`Crashed: ${losses}`] : []), 'Crashed', '✕']
  const outage = { from_s: crash_s, to_s: now_s, look: 'failed', labels, span: countTimeChartSlots({ bars }) } as const
  return [...bars.filter(({ from_s }) => from_s < crash_s), outage]
}
