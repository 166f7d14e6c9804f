import { range } from 'd3-array'
import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import { PANEL_PAINT, PANEL_TEXT, PanelAxis, PanelHeading, PanelLegendItem } from './panel.tsx'

const [LEFT, RIGHT, TOP, BOTTOM] = [42, 580, 104, 376]

interface SchedulePanelProps {
  title: string
  subtitle: string
  run: SchedulerRunResult
  /** The end of the time axis. Schedules that are compared have the same axis. */
  end_s: number
  /** Whether to draw the times at which an offer locks a node. */
  showsLocks?: boolean
}

/** A Gantt chart of a run, with one row for each node. */
export function ScheduleGanttPanel({ title, subtitle, run, end_s, showsLocks = false }: SchedulePanelProps) {
  const { machines, tasks, figures } = run
  const locked = showsLocks ? run.locked : []
  const rowHeight = (BOTTOM - TOP) / machines.length
  const xOf = (time_s: number) => LEFT + (time_s / end_s) * (RIGHT - LEFT)
  const boxOf = ({ machine, from_us, to_us }: SchedulerRunResult['locked'][number]) => ({
    x: xOf(from_us / 1e6) + 1,
    y: TOP + machines.indexOf(machine) * rowHeight + 2,
    width: Math.max(2, xOf(to_us / 1e6) - xOf(from_us / 1e6) - 2),
    height: rowHeight - 4,
    rx: 3,
  })
  const finishX = xOf(figures.makespan_s)
  return (
    <>
      <PanelHeading title={title} subtitle={subtitle} />
      {machines.map((name, row) => (
        <FigureText key={name} {...PANEL_TEXT.muted} x={2} y={TOP + (row + 0.5) * rowHeight} text={name} />
      ))}
      {locked.map((span) => (
        <rect key={`${span.machine} ${span.from_us}`} {...PANEL_PAINT.locked} {...boxOf(span)} />
      ))}
      {tasks.map((task) => (
        <rect
          key={`${task.machine} ${task.from_us}`}
          {...boxOf(task)}
          fill={getFillOfExampleFramework(task.framework)}
        />
      ))}
      <path {...PANEL_PAINT.rule} d={`M${LEFT} ${BOTTOM}H${RIGHT}M${finishX} ${BOTTOM}V${TOP - 32}`} />
      <FigureText
        {...PANEL_TEXT.strong}
        x={finishX - 8}
        y={TOP - 20}
        anchor="end"
        text={`Done after ${figures.makespan_s} s`}
      />
      <PanelAxis ticks={range(0, end_s + 1, 10)} xOf={xOf} y={BOTTOM} />
      <PanelLegendItem x={LEFT} y={435} name="Hadoop" />
      <PanelLegendItem x={LEFT + 138} y={435} name="MPI" />
      {locked.length > 0 && <PanelLegendItem x={LEFT + 236} y={435} name="Offered, no answer yet" look="locked" />}
    </>
  )
}
