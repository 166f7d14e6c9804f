import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { findAttempt, type TaskPlacement } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { isShuffleComplete } from '../../../protocols/mapreduce/roles/taskReports.ts'
import type { MapReduceJob, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { findAttemptOnWorker, findWorkPeriod } from '../model/attempts.ts'

/** The true state of a task attempt, which the master may not know yet. */
export interface AttemptProgress {
  readonly status:
    | 'assigned'
    | 'reading'
    | 'fetching'
    | 'running'
    | 'writing'
    | 'done'
    | 'stopped'
    | 'failed'
    | 'lost'
    | 'output lost'
  /** The period in which the bar fills, or else its fixed fraction. */
  readonly bar: { readonly start_us: Microseconds; readonly end_us: Microseconds } | 0 | 1
}

const PROGRESS_BY_PHASE = {
  reading: { status: 'reading', bar: 0 },
  copying: { status: 'fetching', bar: 0 },
  writing: { status: 'writing', bar: 1 },
  done: { status: 'done', bar: 1 },
  killed: { status: 'stopped', bar: 0 },
  failed: { status: 'failed', bar: 0 },
} as const

export function findAttemptProgress(
  frame: Frame<MapReduceState>,
  job: MapReduceJob,
  { id, kind, worker, assignment }: TaskPlacement,
): AttemptProgress {
  const tracked = findAttempt(job, id)?.state
  const phase = findAttemptOnWorker(frame, worker, id)?.phase
  const isUp = isNodeUp(frame, worker)
  if (isUp && (phase === 'mapping' || phase === 'sorting'))
    return { status: 'running', bar: findWorkPeriod(frame, worker, id) ?? 0 }
  // The output of a reducer is in HDFS, and that of a map task is needed only until the reducers have fetched it.
  if (tracked === 'done' && (kind === 'reduce' || isShuffleComplete(job))) return PROGRESS_BY_PHASE.done
  if (phase === 'done' && kind === 'map' && (!isUp || tracked === 'lost')) return { status: 'output lost', bar: 0 }
  if (isUp && phase !== undefined && phase !== 'mapping' && phase !== 'sorting') return PROGRESS_BY_PHASE[phase]
  if (tracked === 'killed' || tracked === 'failed') return PROGRESS_BY_PHASE[tracked]
  if (isUp && tracked === 'running' && (frame.cursor < assignment.endStep || assignment.lost))
    return { status: 'assigned', bar: 0 }
  return { status: tracked === 'done' ? 'output lost' : 'lost', bar: 0 }
}
