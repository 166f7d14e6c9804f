import { sort } from 'd3-array'
import type { SchedulerRunResult, TaskExecutionInterval } from '../../../experiments/mesos/runScheduler.ts'
import type { ComparedSchedulerResults } from './runs.ts'

const isDuring = (now_us: number) => (span: Pick<TaskExecutionInterval, 'from_us' | 'to_us'>) =>
  span.from_us <= now_us && now_us < span.to_us

const isWaiting =
  (now_us: number) =>
  ({ arrived_us, from_us }: TaskExecutionInterval) =>
    arrived_us <= now_us && now_us < from_us

export type ClusterStatusAtTime = ReturnType<typeof getClusterStatusAt>

/** Returns the status of a cluster at one point in time. */
export function getClusterStatusAt(
  { tasks, awaited, locked, machines, conflicts }: SchedulerRunResult,
  now_us: number,
) {
  const running = tasks.filter(isDuring(now_us)).length
  const held = locked.filter(isDuring(now_us)).length
  const queued = awaited.filter(isWaiting(now_us))
  const countQueued = (name: string) => queued.filter(({ framework }) => framework === name).length
  return {
    running,
    /** The number of machines that are locked by an unanswered offer. */
    locked: held,
    idle: machines.length - running - held,
    /** For each framework, the number of tasks that have arrived but not started. */
    waiting: { Hadoop: countQueued('Hadoop'), MPI: countQueued('MPI') },
    /** The number of waiting tasks of all frameworks together. */
    waits: queued.length,
    /** The number of conflicts so far. */
    conflicts: conflicts.filter(({ at_us }) => at_us <= now_us).length,
  }
}

/** Returns time 0 and every time at which something changes in one of the runs, in ascending order. */
export function getSchedulerEventTimes(outcomes: ComparedSchedulerResults): number[] {
  const times = outcomes.flatMap(({ tasks, locked, conflicts }) => [
    ...tasks.flatMap(({ arrived_us, from_us, to_us }) => [arrived_us, from_us, to_us]),
    ...locked.flatMap(({ from_us, to_us }) => [from_us, to_us]),
    ...conflicts.map(({ at_us }) => at_us),
  ])
  return sort(new Set([0, ...times]))
}

/**
 * A period in which machines are idle even though tasks are waiting. It covers `rows` adjacent rows of the Gantt chart,
 * starting at `row`. Each row is one machine.
 */
export interface WastedCapacityPeriod {
  readonly row: number
  readonly rows: number
  readonly from_us: number
  readonly to_us: number
}

export function findWastedCapacityPeriods(outcome: SchedulerRunResult): WastedCapacityPeriod[] {
  const stops = getSchedulerEventTimes([outcome])
  const { tasks, locked, machines } = outcome
  const spans: WastedCapacityPeriod[] = []
  machines.forEach((machine, row) => {
    const busy = [...tasks, ...locked].filter((span) => span.machine === machine)
    let open: number | undefined
    for (const now_us of stops) {
      const isWaste = tasks.some(isWaiting(now_us)) && !busy.some(isDuring(now_us))
      if (isWaste) open ??= now_us
      else if (open !== undefined) {
        spans.push({ row, rows: 1, from_us: open, to_us: now_us })
        open = undefined
      }
    }
  })
  return mergeAdjacentRows(spans)
}

function mergeAdjacentRows(spans: readonly WastedCapacityPeriod[]): WastedCapacityPeriod[] {
  const found: WastedCapacityPeriod[] = []
  for (const span of spans) {
    const i = found.findIndex(
      ({ row, rows, from_us, to_us }) => row + rows === span.row && from_us === span.from_us && to_us === span.to_us,
    )
    const above = found[i]
    if (above === undefined) found.push(span)
    else found[i] = { ...above, rows: above.rows + 1 }
  }
  return found
}
