import { mean, range, rollups } from 'd3-array'
import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import styles from './MesosDesignPage.module.css'
import { PanelAxis, PanelHeading, PanelLegendItem, PanelText } from './panel.tsx'

const [LEFT, RIGHT, TOP, BOTTOM] = [42, 580, 104, 376]

interface SchedulePanelProps {
  title: string
  subtitle: string
  run: SchedulerRunResult
  /** The end of the time axis. Schedules that are compared have the same axis. */
  end_s: number
  /** Whether to draw the times at which an offer locks a node. */
  showsLocks?: boolean
  /** Whether to draw the waits of MPI's jobs above the nodes, instead of the end of the run. */
  showsWaits?: boolean
}

/** A Gantt chart of a run, with one row for each node. */
export function ScheduleGanttPanel({
  title,
  subtitle,
  run,
  end_s,
  showsLocks = false,
  showsWaits,
}: SchedulePanelProps) {
  const { machines, tasks, figures } = run
  const locked = showsLocks ? run.locked : []
  const top = showsWaits ? TOP + 70 : TOP
  const rowHeight = (BOTTOM - top) / machines.length
  const xOf = (time_s: number) => LEFT + (time_s / end_s) * (RIGHT - LEFT)
  const boxOf = ({ machine, from_us, to_us }: SchedulerRunResult['locked'][number]) => ({
    x: xOf(from_us / 1e6) + 1,
    y: top + machines.indexOf(machine) * rowHeight + 2,
    width: Math.max(2, xOf(to_us / 1e6) - xOf(from_us / 1e6) - 2),
    height: rowHeight - 4,
    rx: 3,
  })
  const waits = rollups(
    tasks.filter(({ framework }) => framework === 'MPI'),
    (job) => mean(job, (task) => task.from_us - task.arrived_us) ?? 0,
    (task) => task.arrived_us,
  )
  const finishX = xOf(figures.makespan_s)
  return (
    <>
      <PanelHeading title={title} subtitle={subtitle} />
      {machines.map((name, row) => (
        <PanelText key={name} x={2} y={top + (row + 0.5) * rowHeight} variant="muted">
          {name}
        </PanelText>
      ))}
      {locked.map((span) => (
        <rect key={`${span.machine} ${span.from_us}`} className={styles.locked} {...boxOf(span)} />
      ))}
      {tasks.map((task) => (
        <rect
          key={`${task.machine} ${task.from_us}`}
          {...boxOf(task)}
          fill={getFillOfExampleFramework(task.framework)}
        />
      ))}
      <path
        className={styles.rule}
        d={`M${LEFT} ${BOTTOM}H${RIGHT}M${finishX} ${BOTTOM}V${showsWaits ? top : TOP - 32}`}
      />
      {showsWaits ? (
        waits.map(([arrived_us, wait_us], row) => {
          const box = boxOf({ framework: 'MPI', machine: '', from_us: arrived_us, to_us: arrived_us + wait_us })
          const y = 92 + row * 30
          return (
            <g key={arrived_us}>
              <rect className={styles.marked} {...box} y={y - 8} height={16} />
              <PanelText x={box.x + box.width + 8} y={y}>
                MPI waits {Math.round(wait_us / 1e6)} s
              </PanelText>
            </g>
          )
        })
      ) : (
        <PanelText x={finishX - 8} y={TOP - 20} variant="strong" anchor="end">
          Done after {figures.makespan_s} s
        </PanelText>
      )}
      <PanelAxis ticks={range(0, end_s + 1, showsWaits ? 50 : 10)} xOf={xOf} y={BOTTOM} />
      <PanelLegendItem x={LEFT} y={435} name="Hadoop" />
      <PanelLegendItem x={LEFT + 138} y={435} name="MPI" />
      {locked.length > 0 && (
        <>
          <rect className={styles.locked} x={LEFT + 236} y={424} width={22} height={22} rx={4} />
          <PanelText x={LEFT + 266} y={435}>
            Offered, no answer yet
          </PanelText>
        </>
      )}
    </>
  )
}
