import type {
  DataLocality,
  MapReduceJob,
  MapReduceMasterState,
  MapReduceTaskKind,
  MapTask,
  TrackedTaskAttempt,
  TrackedWorker,
} from '../state.ts'
import { findTaskOfJob } from '../state.ts'
import type { TaskAttemptPlacement } from './assignTasks.ts'

export function attemptsOfTask(
  job: MapReduceJob,
  kind: MapReduceTaskKind,
  task: number,
): readonly TrackedTaskAttempt[] {
  return findTaskOfJob(job, kind, task)?.attempts ?? []
}

/**
 * Returns the live workers that have a free slot, in order. This scans all workers, so callers that assign many tasks
 * should reuse the result.
 */
export function workersWithFreeSlot(m: MapReduceMasterState, kind: MapReduceTaskKind): Set<string> {
  return new Set(Object.keys(m.workers).filter((name) => hasFreeTaskSlot(m.workers[name], kind)))
}

/** Returns the least loaded free worker that has the given locality to the task's input split. */
export function chooseWorker(
  m: MapReduceMasterState,
  job: MapReduceJob,
  { kind, task, locality }: Pick<TaskAttemptPlacement, 'kind' | 'task' | 'locality'>,
  free: ReadonlySet<string>,
): string | undefined {
  // A reduce task has no locality, because its input comes from all map tasks.
  const candidates =
    locality === null || locality === 'remote'
      ? [...free]
      : workersNearSplit(m, job.maps[task] as MapTask, locality, free)
  return leastLoaded(m, eligibleWorkers(m, attemptsOfTask(job, kind, task), candidates))
}

export function localityOfWorker(m: MapReduceMasterState, map: MapTask, worker: string): DataLocality {
  const isAt = (locality: DataLocality) => workersNearSplit(m, map, locality, new Set([worker])).length > 0
  return isAt('node') ? 'node' : isAt('rack') ? 'rack' : 'remote'
}

function workersNearSplit(
  m: MapReduceMasterState,
  { split: { hosts } }: MapTask,
  locality: DataLocality,
  free: ReadonlySet<string>,
): string[] {
  if (locality === 'node') return hosts.filter((host) => free.has(host))
  const racks = new Set(hosts.map((host) => m.workers[host]?.rack))
  return [...free].filter((name) => racks.has(m.workers[name]?.rack))
}

/** Returns the free workers on which no attempt at this task is running or has failed. */
function eligibleWorkers(
  m: MapReduceMasterState,
  attempts: readonly TrackedTaskAttempt[],
  free: readonly string[],
): readonly string[] {
  if (free.length === 0 || attempts.length === 0) return free
  const hasAttempt = (name: string, ...states: TrackedTaskAttempt['state'][]) =>
    attempts.some(({ worker, state }) => worker === name && states.includes(state))
  const fresh = free.filter((name) => !hasAttempt(name, 'running', 'failed'))
  const live = Object.keys(m.workers).filter((name) => m.workers[name]?.alive)
  // If the task has been tried on every live worker, a worker on which it failed may try again.
  const allTried = live.every((name) => hasAttempt(name, 'running', 'failed'))
  return allTried ? free.filter((name) => !hasAttempt(name, 'running')) : fresh
}

export function hasFreeTaskSlot(w: TrackedWorker | undefined, kind: MapReduceTaskKind): boolean {
  return w?.alive === true && (kind === 'map' ? w.maps : w.reduces).length < w.slots
}

/** Returns the worker with the fewest running attempts. The first worker wins a tie. */
function leastLoaded(m: MapReduceMasterState, names: readonly string[]): string | undefined {
  const load = (name: string) => {
    const { maps, reduces } = m.workers[name] as TrackedWorker
    return maps.length + reduces.length
  }
  let best: string | undefined
  for (const name of names) if (best === undefined || load(name) < load(best)) best = name
  return best
}
