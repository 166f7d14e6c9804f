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
  return new Set(Object.keys(m.workers).filter((name) => isFree(m.workers[name], kind)))
}

/** Returns the least loaded free worker that has the given locality to a map task's input split. */
export function chooseWorkerForMap(
  m: MapReduceMasterState,
  job: MapReduceJob,
  task: number,
  locality: DataLocality,
  free: ReadonlySet<string>,
): string | undefined {
  if (locality === 'remote') return leastLoaded(m, eligibleWorkers(m, job, 'map', task, [...free]))
  const { hosts } = (job.maps[task] as MapTask).split
  if (locality === 'node') {
    const onHosts = hosts.filter((host) => free.has(host))
    return leastLoaded(m, eligibleWorkers(m, job, 'map', task, onHosts))
  }
  const racks = new Set(hosts.map((host) => m.workers[host]?.rack))
  const inRack = [...free].filter((name) => racks.has(m.workers[name]?.rack))
  return leastLoaded(m, eligibleWorkers(m, job, 'map', task, inRack))
}

/**
 * Returns the least loaded free worker for a reduce task. Locality does not matter, because the input comes from all
 * map tasks.
 */
export function chooseWorkerForReduce(
  m: MapReduceMasterState,
  job: MapReduceJob,
  task: number,
  free: ReadonlySet<string>,
): string | undefined {
  return leastLoaded(m, eligibleWorkers(m, job, 'reduce', task, [...free]))
}

/** Returns the free workers on which no attempt at this task is running or has failed. */
function eligibleWorkers(
  m: MapReduceMasterState,
  job: MapReduceJob,
  kind: MapReduceTaskKind,
  task: number,
  free: readonly string[],
): readonly string[] {
  if (free.length === 0) return free
  const attempts = attemptsOfTask(job, kind, task)
  if (attempts.length === 0) return free
  const hasAttempt = (name: string, ...states: TrackedTaskAttempt['state'][]) =>
    attempts.some(({ worker, state }) => worker === name && states.includes(state))
  const fresh = free.filter((name) => !hasAttempt(name, 'running', 'failed'))
  const live = Object.keys(m.workers).filter((name) => m.workers[name]?.alive)
  // If the task has been tried on every live worker, a worker on which it failed may try again.
  const allTried = live.every((name) => hasAttempt(name, 'running', 'failed'))
  return allTried ? free.filter((name) => !hasAttempt(name, 'running')) : fresh
}

/** Removes a worker from `free` if its last slot has just been filled. */
export function markWorkerBusyIfFull(
  m: MapReduceMasterState,
  worker: string,
  kind: MapReduceTaskKind,
  free: Set<string>,
): void {
  if (!isFree(m.workers[worker], kind)) free.delete(worker)
}

function isFree(w: TrackedWorker | undefined, kind: MapReduceTaskKind): boolean {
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
