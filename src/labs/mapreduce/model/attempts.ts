import type { World } from '../../../engine/kernel/world.ts'
import { hasTasksOfJob } from '../../../protocols/mapreduce/chain/progress.ts'
import type {
  MapAttempt,
  MapReduceState,
  MapReduceTaskKind,
  ReduceAttempt,
  TaskAttemptId,
  TrackedTaskAttempt,
} from '../../../protocols/mapreduce/state.ts'
import { attemptIdOfHdfsUser } from '../../../protocols/mapreduce/state.ts'
import { findJobOnMaster } from './displayedJob.ts'

/** The parts of an attempt ID. For example, `m2.1` is the second attempt of map task 2. */
export interface ParsedAttemptId {
  readonly kind: MapReduceTaskKind
  readonly task: number
  readonly attempt: number
}

/** Parses an attempt ID. Returns undefined for any other text, such as the name of another writer. */
export function tryParseAttemptId(id: string): ParsedAttemptId | undefined {
  const match = /^([mr])(\d+)\.(\d+)$/.exec(attemptIdOfHdfsUser(id))
  if (match === null) return undefined
  return { kind: match[1] === 'm' ? 'map' : 'reduce', task: Number(match[2]), attempt: Number(match[3]) }
}

export const hasAttemptEnded = ({ phase }: MapAttempt | ReduceAttempt): boolean =>
  phase === 'done' || phase === 'failed' || phase === 'killed'

/** The status of a task, derived from the master's records of its attempts. */
export interface TaskAttemptSummary {
  /** The attempt whose output was accepted, or else the first running attempt. Undefined if there is neither. */
  readonly main: TrackedTaskAttempt | undefined
  /** The backup attempt that runs in addition to a slow attempt. */
  readonly backup: TrackedTaskAttempt | undefined
  /** The workers on which an attempt or its output was lost, in order. */
  readonly lost: readonly string[]
  /** Whether `main` is a retry after a failure. */
  readonly again: boolean
}

/** @param acceptedAttempt the number of the attempt whose output was accepted, if any. */
export function summarizeAttempts(
  attempts: readonly TrackedTaskAttempt[],
  acceptedAttempt: number | undefined,
): TaskAttemptSummary {
  const running = attempts.filter((attempt) => attempt.state === 'running')
  const main =
    attempts.find(({ attempt }) => attempt === acceptedAttempt) ??
    running.find((attempt) => !attempt.backup) ??
    running[0]
  const lost = attempts.filter(({ state }) => state === 'lost' || state === 'failed').map(({ worker }) => worker)
  return {
    main,
    backup: running.find((attempt) => attempt.backup && attempt !== main),
    lost,
    again: main !== undefined && lost.length > 0 && !main.backup,
  }
}

/**
 * Returns a worker's state for a map attempt. Undefined if the attempt has not started or the worker no longer has it.
 */
export function findMapAttempt(
  world: World<MapReduceState>,
  worker: string,
  id: TaskAttemptId,
): MapAttempt | undefined {
  const state = world.state(worker)
  return state?.role === 'worker' && hasTasksOfJob(state, findJobOnMaster(world)) ? state.maps[id] : undefined
}

/** Returns a worker's state for a reduce attempt. */
export function findReduceAttempt(
  world: World<MapReduceState>,
  worker: string,
  id: TaskAttemptId,
): ReduceAttempt | undefined {
  const state = world.state(worker)
  return state?.role === 'worker' && hasTasksOfJob(state, findJobOnMaster(world)) ? state.reduces[id] : undefined
}
