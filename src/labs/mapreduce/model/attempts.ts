import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { slowdownOfAttempt } from '../../../narration/mapreduce/attemptSlowdown.ts'
import { workerHasTasksOfJob } from '../../../protocols/mapreduce/chain/progress.ts'
import type { MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import type {
  MapAttempt,
  MapReduceState,
  MapReduceTask,
  MapReduceWorkerState,
  ReduceAttempt,
  TaskAttemptId,
  TrackedTaskAttempt,
} from '../../../protocols/mapreduce/state.ts'
import { attemptIdFromHdfsClientId, findTaskOfJob, parseAttemptId } from '../../../protocols/mapreduce/state.ts'
import { findJobOnMaster } from './displayedJob.ts'

/**
 * Parses an attempt ID such as `m2.1`, the second attempt of map task 2. Returns undefined for any other text, such as
 * the name of a client's write.
 */
export function tryParseAttemptId(text: string): ReturnType<typeof parseAttemptId> | undefined {
  const id = attemptIdFromHdfsClientId(text)
  return /^[mr]\d+\.\d+$/.test(id) ? parseAttemptId(id) : undefined
}

/** Whether the master started the attempt as a backup for a slow attempt. */
export function isBackupAttempt(master: MapReduceState | undefined, id: TaskAttemptId): boolean {
  const { kind, task, attempt } = parseAttemptId(id)
  return (
    master?.role === 'master' &&
    master.job !== null &&
    findTaskOfJob(master.job, kind, task)?.attempts[attempt]?.backup === true
  )
}

export const hasAttemptEnded = ({ phase }: MapAttempt | ReduceAttempt): boolean =>
  phase === 'done' || phase === 'failed' || phase === 'killed'

/** Whether a task has not started: the job is not submitted yet, or the task waits for a worker. */
export const isTaskPending = ({ status }: { readonly status: string }): boolean =>
  status === 'planned' || status === 'waiting'

/** Where a map or reduce task runs, according to the master's records of its attempts. */
export interface TaskPlacementAndRetryStatus {
  /** The worker that runs or ran the task's main attempt. */
  readonly worker: string | undefined
  /** Whether that worker has crashed, even if the master has not noticed yet. */
  readonly down: boolean
  /** The main attempt's slowdown factor. 1 means normal speed. */
  readonly slow: number
  /** The workers on which an attempt or its output was lost, in order. */
  readonly lost: readonly string[]
  /** Whether the last of these workers has crashed. An attempt can also fail on a worker that is up. */
  readonly isLostWorkerDown: boolean
  /** The number of the main attempt, starting at 1. */
  readonly attemptNumber: number
  /** The worker whose attempt the master killed, because another attempt finished first. */
  readonly killed: string | undefined
  /** Whether the main attempt is a retry after a failure. */
  readonly again: boolean
  /** Whether the main attempt is a backup attempt. */
  readonly byBackup: boolean
}

interface TaskAttemptSummary extends TaskPlacementAndRetryStatus {
  /** The attempt whose output was accepted, or else the first running attempt. Undefined if there is neither. */
  readonly main: TrackedTaskAttempt | undefined
  /** The backup attempt that runs in addition to a slow attempt. */
  readonly backup: TrackedTaskAttempt | undefined
}

/** @param acceptedAttempt the number of the attempt whose output the master accepted, if any. */
export function summarizeAttempts(
  world: Frame<MapReduceState>,
  task: MapReduceTask | undefined,
  acceptedAttempt: number | undefined,
): TaskAttemptSummary {
  const attempts = task?.attempts ?? []
  const running = attempts.filter((attempt) => attempt.state === 'running')
  const main =
    attempts.find(({ attempt }) => attempt === acceptedAttempt) ??
    running.find((attempt) => !attempt.backup) ??
    running[0]
  const lost = attempts.filter(({ state }) => state === 'lost' || state === 'failed').map(({ worker }) => worker)
  return {
    main,
    slow: task && main ? slowdownOfAttempt(world, task.id, main) : 1,
    backup: running.find((attempt) => attempt.backup && attempt !== main),
    worker: main?.worker,
    down: main !== undefined && !isNodeUp(world, main.worker),
    byBackup: main?.backup === true,
    lost,
    isLostWorkerDown: lost.slice(-1).some((worker) => !isNodeUp(world, worker)),
    attemptNumber: (main?.attempt ?? 0) + 1,
    killed: attempts.findLast(({ state }) => state === 'killed')?.worker,
    again: main !== undefined && lost.length > 0 && !main.backup,
  }
}

/** Returns a worker's state, or undefined if its tasks belong to an earlier job than the displayed job. */
export function findWorkerStateForDisplayedJob(
  world: World<MapReduceState>,
  worker: string,
): MapReduceWorkerState | undefined {
  const state = world.state(worker)
  return state?.role === 'worker' && workerHasTasksOfJob(state, findJobOnMaster(world)) ? state : undefined
}

/** Returns a worker's own record of an attempt. A crashed worker keeps its records until it restarts. */
export function findAttemptOnWorker(
  world: World<MapReduceState>,
  worker: string,
  id: TaskAttemptId,
): MapAttempt | ReduceAttempt | undefined {
  const state = findWorkerStateForDisplayedJob(world, worker)
  return state?.maps[id] ?? state?.reduces[id]
}

/** The computation of an attempt takes the time of one timer. Returns undefined unless that timer is pending. */
export function findWorkPeriod(
  frame: Frame<MapReduceState>,
  worker: string,
  id: TaskAttemptId,
): { start_us: Microseconds; end_us: Microseconds } | undefined {
  const work = frame.timers.find((pending) => {
    const timer = pending.timer as MapReduceTimer
    return pending.node === worker && timer.kind === 'worked' && timer.attempt === id
  })
  return work && { start_us: frame.recording.step(work.setStep)?.time_us ?? 0, end_us: work.dueAt_us }
}
