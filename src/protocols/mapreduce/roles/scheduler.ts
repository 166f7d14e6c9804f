import { unwrapDraftForReading } from '../../../engine/record/draft.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import {
  type DataLocality,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTaskKind,
  type MapTask,
  parseAttemptId,
  type TaskAssignment,
} from '../state.ts'
import type { TaskAttemptPlacement } from './assignTasks.ts'
import { assignTask } from './assignTasks.ts'
import { attemptsOfTask, chooseWorker, hasFreeTaskSlot, localityOfWorker, workersWithFreeSlot } from './chooseWorker.ts'

/**
 * Where a map task may run, relative to its input, in order of preference. MapReduce moves the computation to the data
 * to save network traffic.
 */
const LOCALITIES: readonly DataLocality[] = ['node', 'rack', 'remote']

/** An attempt is a straggler if it takes more than this multiple of the mean duration of the finished attempts. */
const STRAGGLER_FACTOR = 1.5

/**
 * Assigns waiting tasks to free workers. Map tasks are placed near their input data. Reduce tasks wait until enough map
 * tasks have finished.
 */
export function scheduleWaitingTasks(
  m: MapReduceMasterState,
  job: MapReduceJob,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  if (!settings.placesTasks) return
  const assigned = [...scheduleMaps(m, job, settings, ctx), ...scheduleReduces(m, job, settings, ctx)]
  if (assigned.length > 0) ctx.note?.({ kind: 'tasksScheduled', assigned })
}

/**
 * Assigns a task to the best of the `free` workers, if any is suitable. Removes a worker from `free` once it is full.
 */
function tryToAssign(
  m: MapReduceMasterState,
  job: MapReduceJob,
  plan: Omit<TaskAttemptPlacement, 'worker'>,
  free: Set<string>,
  ctx: MapReduceContext,
): TaskAssignment | undefined {
  const worker = free.size === 0 ? undefined : chooseWorker(m, job, plan, free)
  if (worker === undefined) return undefined
  const assignment = assignTask(m, job, { ...plan, worker }, ctx)
  if (!hasFreeTaskSlot(m.workers[worker], plan.kind)) free.delete(worker)
  return assignment
}

/**
 * Calls `assign` for each waiting map task that can start, and returns the other tasks. The user's choices come first.
 * `assign` must add the attempt to its worker in `m`.
 */
function placeWaitingMaps(
  m: MapReduceMasterState,
  job: MapReduceJob,
  chosenWorkers: ReadonlyMap<number, string>,
  assign: (placement: TaskAttemptPlacement, isChosen: boolean) => void,
): readonly number[] {
  const free = workersWithFreeSlot(m, 'map')
  const findChosenWorker = (task: number) => {
    const worker = chosenWorkers.get(task)
    if (worker === undefined || !m.workers[worker]?.alive) return undefined
    const { attempts, earlier } = job.maps[task] as MapTask
    return attempts.length === earlier ? worker : undefined
  }
  const start = (task: number, worker: string | undefined, locality?: DataLocality) => {
    if (worker === undefined || !free.has(worker)) return false
    const distance = locality ?? localityOfWorker(m, job.maps[task] as MapTask, worker)
    assign({ kind: 'map', task, worker, locality: distance, backup: false }, locality === undefined)
    if (!hasFreeTaskSlot(m.workers[worker], 'map')) free.delete(worker)
    return true
  }
  let waiting = unwrapDraftForReading(job.waitingMaps)
  for (const task of chosenWorkers.keys())
    if (waiting.includes(task) && start(task, findChosenWorker(task)))
      waiting = waiting.filter((other) => other !== task)
  for (const locality of LOCALITIES) {
    if (free.size === 0) break
    waiting = waiting.filter(
      (task) =>
        free.size === 0 ||
        findChosenWorker(task) !== undefined ||
        !start(task, chooseWorker(m, job, { kind: 'map', task, locality }, free), locality),
    )
  }
  return waiting
}

/** Runs the scheduler on a copy of the workers' loads, without the user's choice for `task`. */
function findChoiceOfMaster(
  m: MapReduceMasterState,
  job: MapReduceJob,
  chosenWorkers: ReadonlyMap<number, string>,
  task: number,
): string | null {
  const workers = Object.fromEntries(Object.entries(m.workers).map(([name, w]) => [name, { ...w, maps: [...w.maps] }]))
  const others = new Map([...chosenWorkers].filter(([other]) => other !== task))
  let choice: string | null = null
  placeWaitingMaps({ role: 'master', workers, job }, job, others, (placement) => {
    workers[placement.worker]?.maps.push(`m${placement.task}`)
    if (placement.task === task) choice = placement.worker
  })
  return choice
}

function scheduleMaps(
  m: MapReduceMasterState,
  job: MapReduceJob,
  { chosenWorkers }: MapReduceSettings,
  ctx: MapReduceContext,
): TaskAssignment[] {
  if (job.waitingMaps.length === 0) return []
  const waiting = [...chosenWorkers.keys()].filter((task) => job.maps[task]?.state === 'waiting')
  const choices = new Map(waiting.map((task) => [task, findChoiceOfMaster(m, job, chosenWorkers, task)]))
  const assigned: TaskAssignment[] = []
  const left = placeWaitingMaps(m, job, chosenWorkers, (placement, isChosen) => {
    const masterChoice = choices.get(placement.task) ?? null
    assigned.push(assignTask(m, job, isChosen ? { ...placement, masterChoice } : placement, ctx))
  })
  if (assigned.length > 0) job.waitingMaps = [...left]
  return assigned
}

export function canStartReducers(job: MapReduceJob, { slowstart, lines }: MapReduceSettings): boolean {
  // Once some reducers have started, a re-executed map task does not block the remaining reducers.
  const haveBegun = job.waitingReduces.length < job.reduces.length
  return haveBegun || job.mapsDone >= (lines.skipsBarrier ? 1 : Math.ceil(slowstart * job.maps.length))
}

function scheduleReduces(
  m: MapReduceMasterState,
  job: MapReduceJob,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): TaskAssignment[] {
  const assigned: TaskAssignment[] = []
  if (!canStartReducers(job, settings) || job.waitingReduces.length === 0) return assigned
  const free = workersWithFreeSlot(m, 'reduce')
  while (job.waitingReduces.length > 0) {
    const task = job.waitingReduces[0] as number
    const assignment = tryToAssign(m, job, { kind: 'reduce', task, locality: null, backup: false }, free, ctx)
    if (assignment === undefined) break
    job.waitingReduces.shift()
    assigned.push(assignment)
  }
  return assigned
}

/**
 * Starts a backup attempt for each straggler if no tasks are waiting (OSDI 2004, section 3.6). Returns the number of
 * backups started.
 */
export function startBackupTasks(m: MapReduceMasterState, job: MapReduceJob, ctx: MapReduceContext): number {
  const assigned = (['map', 'reduce'] as const).flatMap((kind) =>
    findStragglers(m, job, kind).flatMap((task) => startBackup(m, job, kind, task, ctx) ?? []),
  )
  if (assigned.length > 0) ctx.note?.({ kind: 'backupsScheduled', assigned })
  return assigned.length
}

/** Returns the tasks whose only running attempt takes much longer than the finished tasks of the same kind. */
function findStragglers(m: MapReduceMasterState, job: MapReduceJob, kind: MapReduceTaskKind): number[] {
  const waiting = kind === 'map' ? job.waitingMaps : job.waitingReduces
  const { sum, count } = kind === 'map' ? job.mapTicks : job.reduceTicks
  if (waiting.length > 0 || count === 0) return []
  const limit = STRAGGLER_FACTOR * Math.max(1, sum / count)
  const running = Object.values(m.workers).flatMap(({ maps, reduces }) => (kind === 'map' ? maps : reduces))
  return running.map(parseAttemptId).flatMap(({ task, attempt }) => {
    const attempts = attemptsOfTask(job, kind, task)
    const isAlone = attempts.filter(({ state }) => state === 'running').length === 1
    const age = job.tick - (attempts[attempt]?.startedTick ?? job.tick)
    return isAlone && age > limit ? [task] : []
  })
}

function startBackup(
  m: MapReduceMasterState,
  job: MapReduceJob,
  kind: MapReduceTaskKind,
  task: number,
  ctx: MapReduceContext,
): TaskAssignment | undefined {
  const free = workersWithFreeSlot(m, kind)
  for (const locality of kind === 'map' ? LOCALITIES : [null]) {
    const assignment = tryToAssign(m, job, { kind, task, locality, backup: true }, free, ctx)
    if (assignment !== undefined) return assignment
  }
  return undefined
}
