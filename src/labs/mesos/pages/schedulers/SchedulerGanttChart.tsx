import { memo, useMemo } from 'react'
import { maxOverItems } from '../../../../engine/text/collections.ts'
import type { SchedulerRunResult, TaskExecutionInterval } from '../../../../experiments/mesos/runScheduler.ts'
import { WORKLOAD_FRAMEWORK_NAMES } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import type { ComparedSchedulerResults } from '../../../../page-models/mesos/schedulers/runs.ts'
import {
  findWastedCapacityPeriods,
  getClusterStatusAt,
  getSchedulerEventTimes,
} from '../../../../page-models/mesos/schedulers/snapshot.ts'
import { createCrossMarkSvgPath } from '../../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../../scene/graphics/tones.ts'
import { ChartPlayhead } from '../../../../ui/chart/timeSeriesMarks.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'

/** The scale of a Gantt chart. Machines are drawn above the baseline and queued tasks below it. */
type SchedulerGanttScale = ReturnType<typeof getSchedulerGanttScale>

/** The SVG attributes of the marks that the legend explains. */
export const GANTT_MARKS = {
  idle: paintShape('strong', 1.5),
  locked: { ...paintShape('message'), strokeDasharray: '3 2' },
  conflict: { ...paintLine('failed', 2.25), strokeLinecap: 'round' },
} as const

const TOP = 8
/** The gap between two machines, and between two bars of one machine, in pixels. */
const GAP = 1.5

export const getLongestMakespan_us = (outcomes: ComparedSchedulerResults): number =>
  maxOverItems(outcomes, ({ figures }) => figures.makespan_s * 1e6)

/** Returns one scale for all runs, so that their durations and queue lengths can be compared visually. */
export function getSchedulerGanttScale(outcomes: ComparedSchedulerResults, { width, height }: ElementSize) {
  const last_us = getLongestMakespan_us(outcomes)
  const machines = outcomes[0]?.machines.length ?? 1
  const maxQueueLength = Math.max(
    ...outcomes.flatMap((outcome) =>
      getSchedulerEventTimes([outcome]).map((at_us) => getClusterStatusAt(outcome, at_us).waits),
    ),
  )
  const availableHeight = height - TOP - 6
  return {
    x: (at_us: number) => (at_us / last_us) * width,
    /** The height of a machine's row, in pixels. */
    machine: (availableHeight * 0.62) / machines,
    /** The height in pixels that each queued task adds to the bar below the baseline. */
    task: (availableHeight * 0.38) / Math.max(1, maxQueueLength),
  }
}

interface SchedulerGanttProps {
  outcome: SchedulerRunResult
  scale: SchedulerGanttScale
  now_us: number
  size: ElementSize
}

/** Draws a run over time. The part after the playhead is pale. */
export function SchedulerGanttChart({ outcome, scale, now_us, size }: SchedulerGanttProps) {
  return (
    <svg display="block" overflow="visible" width={size.width} height={size.height} aria-hidden="true">
      <Bars outcome={outcome} scale={scale} />
      <ChartPlayhead x={scale.x(now_us)} right={size.width + 2} bottom={size.height} />
    </svg>
  )
}

/** The outline of a narrower idle period would fill it with black. In pixels. */
const MIN_OUTLINED_WIDTH = 10

type BarsProps = Pick<SchedulerGanttProps, 'outcome' | 'scale'>

const Bars = memo(({ outcome, scale }: BarsProps) => {
  const { x, machine: rowHeight } = scale
  const { machines, tasks, locked, conflicts, figures, scheduler } = outcome
  const idleSpans = useMemo(() => findWastedCapacityPeriods(outcome), [outcome])
  const y = (name: string) => TOP + machines.indexOf(name) * rowHeight
  const line = TOP + machines.length * rowHeight
  const end = x(figures.makespan_s * 1e6)
  const box = ({ from_us, to_us }: Pick<TaskExecutionInterval, 'from_us' | 'to_us'>, top: number, rows = 1) => ({
    x: x(from_us) + GAP / 2,
    y: top + GAP / 2,
    width: Math.max(0, x(to_us) - x(from_us) - GAP),
    height: Math.max(1, rows * rowHeight - GAP),
    rx: 1.5,
  })
  return (
    <>
      <rect fill="var(--sunken)" y={TOP} width={end} height={line - TOP} />
      {tasks.map((task) => (
        <rect
          key={`${task.machine} ${task.from_us}`}
          {...box(task, y(task.machine))}
          fill={getFillOfExampleFramework(task.framework)}
        />
      ))}
      {locked.map((span) => (
        <rect key={`${span.machine} ${span.from_us}`} {...GANTT_MARKS.locked} {...box(span, y(span.machine))} />
      ))}
      {idleSpans.map(({ row, rows, ...span }) => (
        <rect
          key={`${row} ${span.from_us}`}
          {...GANTT_MARKS.idle}
          {...(x(span.to_us) - x(span.from_us) < MIN_OUTLINED_WIDTH && { stroke: 'none' })}
          {...box(span, TOP + row * rowHeight, rows)}
        />
      ))}
      {scheduler === 'static' && (
        <path {...paintLine('strong', 2.5)} d={`M0 ${TOP + (machines.length / 2) * rowHeight}H${end}`} />
      )}
      <QueuedTasks outcome={outcome} scale={scale} top={line + 2} />
      <path {...paintLine('strong', 1.5)} d={`M0 ${line + 1}H${end}M${end} ${TOP - 6}V${line + 5}`} />
      {conflicts.map(({ machine, at_us }, i) => (
        <path
          key={i}
          {...GANTT_MARKS.conflict}
          d={createCrossMarkSvgPath({ x: x(at_us), y: y(machine) + rowHeight / 2 }, 3.5)}
        />
      ))}
    </>
  )
})

/** Draws the queued tasks below the baseline. The depth shows the length of the queue. */
function QueuedTasks({ outcome, scale, top }: BarsProps & { top: number }) {
  const stops = getSchedulerEventTimes([outcome])
  return stops.flatMap((from_us, i) => {
    const to_us = stops[i + 1] ?? from_us
    const { waiting } = getClusterStatusAt(outcome, from_us)
    let y = top
    return WORKLOAD_FRAMEWORK_NAMES.map((name) => {
      const height = waiting[name] * scale.task
      y += height
      return height === 0 ? undefined : (
        <rect
          key={`${name} ${from_us}`}
          opacity={0.5}
          x={scale.x(from_us)}
          y={y - height}
          width={scale.x(to_us) - scale.x(from_us)}
          height={height}
          fill={getFillOfExampleFramework(name)}
        />
      )
    })
  })
}
