import { changeSegment, nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import { type Assigned, assignMap, assignReduce } from './assign.ts'
import { attemptsAt, freeWorkers, occupy, workerForMap, workerForReduce } from './candidates.ts'
import type { MapReduceContext, Settings } from './settings.ts'
import { type Job, type Locality, type MasterState, type TaskKind, taskOf } from './state.ts'
import { formatTasks } from './words.ts'

/** In order of preference, because MapReduce "moves processes to data" (R4). */
const LOCALITIES: readonly Locality[] = ['node', 'rack', 'remote']

/** An attempt is a straggler if it takes more than this multiple of the mean duration of the finished attempts. */
const LAG = 1.5

/** The maximum number of assignments that the narration lists. */
const SHOWN = 4

/**
 * Step (2): assigns waiting tasks to free workers. Map tasks go near their data, and reduce tasks wait for the barrier
 * (R5).
 */
export function schedule(m: MasterState, job: Job, settings: Settings, ctx: MapReduceContext): void {
  if (!settings.placesTasks) return
  const given = [...giveMaps(m, job, ctx), ...giveReduces(m, job, settings, ctx)]
  if (given.length > 0) ctx.explain?.({ sends: say`assigns ${assignments(given)}` })
}

function giveMaps(m: MasterState, job: Job, ctx: MapReduceContext): Assigned[] {
  if (job.waitingMaps.length === 0) return []
  const given: Assigned[] = []
  const free = freeWorkers(m, 'map')
  for (const locality of LOCALITIES) {
    if (job.waitingMaps.length === 0 || free.size === 0) break
    const waiting = [...job.waitingMaps]
    const left: number[] = []
    for (const task of waiting) {
      const worker = free.size === 0 ? undefined : workerForMap(m, job, task, locality, free)
      if (worker === undefined) {
        left.push(task)
        continue
      }
      given.push(assignMap(m, job, { task, worker, locality, backup: false }, ctx))
      occupy(m, worker, 'map', free)
    }
    if (left.length < waiting.length) job.waitingMaps = left
  }
  return given
}

export function mayReduce(job: Job, { slowstart, lines }: Settings): boolean {
  // Once some reducers have started, a re-executed map task does not block the remaining reducers.
  const haveBegun = job.waitingReduces.length < job.reduces.length
  return haveBegun || job.mapsDone >= (lines.skipsBarrier ? 1 : Math.ceil(slowstart * job.maps.length))
}

function giveReduces(m: MasterState, job: Job, settings: Settings, ctx: MapReduceContext): Assigned[] {
  const given: Assigned[] = []
  if (!mayReduce(job, settings) || job.waitingReduces.length === 0) return given
  const free = freeWorkers(m, 'reduce')
  while (job.waitingReduces.length > 0) {
    const task = job.waitingReduces[0] as number
    const worker = workerForReduce(m, job, task, free)
    if (worker === undefined) break
    job.waitingReduces.shift()
    given.push(assignReduce(m, job, { task, worker, locality: null, backup: false }, ctx))
    occupy(m, worker, 'reduce', free)
  }
  return given
}

/**
 * Starts a backup attempt for each straggler if no tasks are waiting (OSDI 2004, section 3.6). Returns the number of
 * backups started.
 */
export function startBackups(m: MasterState, job: Job, ctx: MapReduceContext): number {
  const given = (['map', 'reduce'] as const).flatMap((kind) =>
    laggingTasks(m, job, kind).flatMap((task) => backUp(m, job, kind, task, ctx) ?? []),
  )
  if (given.length > 0) {
    ctx.explain?.({
      says: say`The ${nodeSegment(ctx.self)} detects ${changeSegment(given.length === 1 ? 'a straggler' : 'stragglers')}`,
      sends: say`assigns ${given.length === 1 ? 'a backup' : 'backups'} of ${assignments(given)}`,
    })
  }
  return given.length
}

/** Returns the tasks whose only running attempt takes much longer than the finished tasks of the same kind. */
function laggingTasks(m: MasterState, job: Job, kind: TaskKind): number[] {
  const waiting = kind === 'map' ? job.waitingMaps : job.waitingReduces
  const { sum, count } = kind === 'map' ? job.mapTicks : job.reduceTicks
  if (waiting.length > 0 || count === 0) return []
  const limit = LAG * Math.max(1, sum / count)
  const running = Object.values(m.workers).flatMap(({ maps, reduces }) => (kind === 'map' ? maps : reduces))
  return running.map(taskOf).flatMap(({ task, attempt }) => {
    const attempts = attemptsAt(job, kind, task)
    const isAlone = attempts.filter(({ state }) => state === 'running').length === 1
    const age = job.tick - (attempts[attempt]?.startedTick ?? job.tick)
    return isAlone && age > limit ? [task] : []
  })
}

function backUp(m: MasterState, job: Job, kind: TaskKind, task: number, ctx: MapReduceContext): Assigned | undefined {
  const free = freeWorkers(m, kind)
  if (kind === 'reduce') {
    const worker = workerForReduce(m, job, task, free)
    if (worker === undefined) return undefined
    return assignReduce(m, job, { task, worker, locality: null, backup: true }, ctx)
  }
  for (const locality of LOCALITIES) {
    const worker = workerForMap(m, job, task, locality, free)
    if (worker !== undefined) return assignMap(m, job, { task, worker, locality, backup: true }, ctx)
  }
  return undefined
}

/** "map tasks 0 and 1 to workers w1 and w2", or only their number if there are many. */
function assignments(given: readonly Assigned[]): Sentence {
  if (given.length > SHOWN) return say`${given.length} tasks to idle workers`
  const workers = given.flatMap(({ worker }, i) => {
    const separator = i === 0 ? '' : i === given.length - 1 ? ' and ' : ', '
    return say`${separator}${nodeSegment(worker)}`
  })
  const tasks = formatTasks(
    given.map(({ task }) => task),
    SHOWN,
  )
  return say`${tasks} to ${given.length === 1 ? 'worker' : 'workers'} ${workers}`
}
