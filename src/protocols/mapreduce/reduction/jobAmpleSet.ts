// Partial-order reduction for a MapReduce job. The messages of one task attempt read and change only that attempt, its
// own output blocks, and data that no longer changes. They commute with the events of all other attempts, so the search
// may deliver them first, provided that no other event can send the attempt a message in the meantime.
//
// Two block allocations commute up to the numbers of the new blocks, which no property reads. Closing an output file
// is visible only to liveness properties. Their verdict depends on where runs end, and reordering does not change that.

import { cacheByIdentity } from '../../collections.ts'
import type { PendingMessage, PendingTimer } from '../../../engine/checker/modelCheckSpec.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { isFileDataSentViaNamenode } from '../../hdfs/checks/invariants.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../cluster.ts'
import type { MapReduceMessage, MapReduceTimer } from '../messages.ts'
import { attemptIdsWithDuplicateFetch } from '../properties.ts'
import type { MapReduceSettings } from '../settings.ts'
import {
  attemptIdOfHdfsUser,
  formatAttemptId,
  MAPREDUCE_CLIENT,
  type MapReduceJob,
  type MapReduceTask,
  type MapReduceWorkerState,
  type TaskAttemptId,
} from '../state.ts'
import { areFailureDetectorsIdle, isCalmPeriod, type JobAmpleSetContext } from './calmPeriod.ts'

type Pending = PendingMessage<MapReduceMessage>

interface JobState {
  readonly context: JobAmpleSetContext
  readonly cluster: MapReduceCluster
  readonly settings: MapReduceSettings
}

/** Returns the messages of one attempt, or one event that commutes with all other events. */
export function chooseJobAmpleSet(
  context: JobAmpleSetContext,
  settings: MapReduceSettings,
): readonly (Pending | PendingTimer<MapReduceTimer>)[] | undefined {
  const cluster = mapReduceClusterOf(context.world)
  if (!isCalmPeriod(context, cluster) || hasSafetyViolation(context, cluster)) return undefined
  const state = { context, cluster, settings }
  return context.messages.length === 0 ? chooseReducerWork(state) : chooseMessages(state)
}

function chooseMessages(state: JobState): Pending[] | undefined {
  const { messages } = state.context
  let smallest: Pending[] | undefined
  for (const pending of messages) {
    if (mayCrash(pending.to, state)) continue
    if (commutesWithAllEvents(pending, state)) return [pending]
    const owner = ownerOf(pending)
    if (owner === undefined) continue
    const group = messages.filter((other) => ownerOf(other) === owner)
    if (smallest !== undefined && group.length >= smallest.length) continue
    if (group.some(({ to }) => mayCrash(to, state)) || !isUndisturbed(owner, group, state)) continue
    if (group.length === 1) return group
    smallest = group
  }
  return smallest
}

/** After the map phase, only the failure detectors can observe the order in which the reducers finish computing. */
function chooseReducerWork({ context, cluster, settings }: JobState): PendingTimer<MapReduceTimer>[] | undefined {
  const { job } = cluster.master
  if (job?.phase !== 'running' || job.mapsDone < job.maps.length || job.waitingReduces.length > 0) return undefined
  const work = context.timers.find(
    ({ timer }) => timer.kind === 'worked' && timer.attempt.startsWith('r') && soleAttemptsOf(job).has(timer.attempt),
  )
  return work !== undefined && areFailureDetectorsIdle(context, cluster, settings) ? [work] : undefined
}

/** A crash discards the messages to its node, so it does not commute with their delivery. */
function mayCrash(node: Address, { context: { faultsLeft, world, actions } }: JobState): boolean {
  if (faultsLeft.crashes > 0 && world.state(node)?.role === 'worker') return true
  return actions.some((action) => action.do === 'crash' && action.node === node)
}

const hasDuplicateFetch = cacheByIdentity(({ reduces }: MapReduceWorkerState): boolean =>
  Object.values(reduces).some((attempt) => attemptIdsWithDuplicateFetch(attempt).length > 0),
)

/** The search does not check the states inside a chain of ample sets, so a chain must end at a violation. */
function hasSafetyViolation({ world }: JobAmpleSetContext, { workers }: MapReduceCluster): boolean {
  return isFileDataSentViaNamenode(world) || workers.some(({ state }) => hasDuplicateFetch(state))
}

function commutesWithAllEvents(pending: Pending, { context, cluster, settings }: JobState): boolean {
  const { message, to } = pending
  const { job } = cluster.master
  switch (message.kind) {
    // The master repeats an assignment that a ping has overtaken. The worker ignores the second copy.
    case 'assignMap':
    case 'assignReduce': {
      const { maps, reduces, chain } = context.world.state(to) as MapReduceWorkerState
      const attempts = message.kind === 'assignMap' ? maps : reduces
      return message.chain?.run === chain?.run && Object.hasOwn(attempts, ownerOf(pending) as string)
    }
    // A finished map output never changes, so the reply is the same at any time.
    case 'fetch':
      return true
    // The client ends in the same state if the result of the job overtakes this confirmation.
    case 'submitted':
      return true
    // The master uses this report only to omit updates that the reducer would ignore, and after a failure.
    case 'copied':
      return true
    // The order of these reports matters only if a task is waiting for the freed slot, or a rival attempt may win.
    case 'mapDone':
      return (
        job !== null &&
        soleAttemptsOf(job).has(formatAttemptId('map', message.task, message.attempt)) &&
        isMapOrderIrrelevant(job, settings)
      )
    case 'reduceDone':
      return (
        job !== null &&
        soleAttemptsOf(job).has(formatAttemptId('reduce', message.task, message.attempt)) &&
        job.waitingMaps.length + job.waitingReduces.length === 0
      )
    default:
      return false
  }
}

/** Reducers that start before the last map task has finished would see the order in which the map tasks finish. */
function isMapOrderIrrelevant(job: MapReduceJob, { slowstart, lines }: MapReduceSettings): boolean {
  const { maps, mapsDone, waitingMaps, waitingReduces, reduces } = job
  if (waitingMaps.length > 0) return false
  if (waitingReduces.length === 0) return mapsDone === maps.length - 1
  const waitsForAllMaps = !lines.skipsBarrier && Math.ceil(slowstart * maps.length) === maps.length
  return waitsForAllMaps && waitingReduces.length === reduces.length
}

/** Maps each running attempt without a rival to its task. The master cannot kill these attempts in favor of a backup. */
const soleAttemptsOf = cacheByIdentity(({ maps, reduces }: MapReduceJob) => {
  const sole = new Map<TaskAttemptId, MapReduceTask>()
  for (const task of [...maps, ...reduces]) {
    const [first, rival] = task.attempts.filter(({ state }) => state === 'running')
    if (first !== undefined && rival === undefined) sole.set(`${task.id}.${first.attempt}`, task)
  }
  return sole
})

/** Returns the attempt that a message belongs to, or the client for the write of the input. Reports have no owner. */
const ownerOf = cacheByIdentity(({ message }: Pending): string | undefined => {
  switch (message.kind) {
    case 'assignMap':
      return formatAttemptId('map', message.task, message.attempt)
    case 'assignReduce':
      return formatAttemptId('reduce', message.task, message.attempt)
    case 'outputs':
      return message.attempt
    case 'fetch':
    case 'piece':
      return message.reducer
    case 'locate':
    case 'located':
    case 'read':
    case 'data':
      return attemptIdOfHdfsUser(message.reader)
    case 'allocate':
    case 'allocated':
    case 'write':
    case 'stored':
    case 'complete':
    case 'completed':
      return attemptIdOfHdfsUser(message.writer)
    default:
      return undefined
  }
})

/** Whether no event outside `group` can affect the owner of these messages before one of them arrives. */
function isUndisturbed(owner: string, group: readonly Pending[], state: JobState): boolean {
  const { job } = state.cluster.master
  if (owner === MAPREDUCE_CLIENT) return job === null
  if (job?.phase !== 'running') return false
  const tracked = soleAttemptsOf(job).get(owner)
  if (tracked === undefined) return false
  if (state.context.timers.some(({ timer }) => timer.kind === 'worked' && timer.attempt === owner)) return false
  return (
    owner.startsWith('m') || group.every((pending) => isReducerEventIndependent(pending, owner, tracked, job, state))
  )
}

function isReducerEventIndependent(
  { from, message }: Pending,
  owner: TaskAttemptId,
  task: MapReduceTask,
  job: MapReduceJob,
  { context, cluster, settings }: JobState,
): boolean {
  switch (message.kind) {
    // A later update from the master could overtake these messages.
    case 'assignReduce':
    case 'outputs':
      return job.mapsDone === job.maps.length
    // A later update appends another map output to the reducer's queue, with the same result before or after this fetch.
    case 'fetch':
    case 'piece': {
      if (job.mapsDone === job.maps.length) return true
      const worker = task.attempts.find(({ state }) => state === 'running')?.worker
      const reducer = cluster.workers.find(({ name }) => name === worker)?.state.reduces[owner]
      if (reducer === undefined || settings.lines.skipsBarrier) return false
      return [message.map, ...reducer.queue].every((map) => job.maps[map]?.state === 'done')
    }
    // A writer on a live datanode gets its own pipeline. Other writers share the namenode's round-robin position.
    case 'allocate':
      return cluster.namenode.datanodes[from]?.alive === true && !message.excluded.includes(from as string)
    // The first attempt that closes the file wins.
    case 'complete':
      return (
        task.attempts.every(({ state, worker }) => state === 'running' || context.world.status(worker) !== 'up') &&
        context.messages.every(
          ({ message: other }) => other.kind !== 'complete' || other === message || other.file !== message.file,
        )
      )
    default:
      return true
  }
}

