// Partial-order reduction for a MapReduce job. The messages of one task attempt read and change only that attempt, its
// own output blocks, and data that no longer changes. They commute with the events of all other attempts, so the search
// may deliver them first, provided that no other event can send the attempt a message in the meantime.
//
// Swapping two block allocations changes only the numbers of the new blocks, which no property reads. Closing an output
// file affects only liveness properties. These depend on the final state of a run, which reordering does not change.

import type { PendingMessage, PendingTimer } from '../../../engine/checker/modelCheckSpec.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { cacheByIdentity } from '../../collections.ts'
import { isFileDataSentViaNamenode } from '../../hdfs/checks/invariants.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../cluster.ts'
import type { MapReduceMessage, MapReduceTimer } from '../messages.ts'
import { listAttemptIdIfFetchedTwice } from '../properties.ts'
import type { MapReduceSettings } from '../settings.ts'
import {
  attemptIdFromHdfsClientId,
  formatAttemptId,
  MAPREDUCE_CLIENT,
  type MapReduceJob,
  type MapReduceTask,
  type MapReduceWorkerState,
  type TaskAttemptId,
} from '../state.ts'
import { areAttemptsSafeFromFailure, type JobAmpleSetContext, willFailureDetectorsStayQuiet } from './calmPeriod.ts'

type Pending = PendingMessage<MapReduceMessage>

interface JobState {
  readonly context: JobAmpleSetContext
  readonly cluster: MapReduceCluster
  readonly settings: MapReduceSettings
}

/**
 * Returns the events that the model checker may run first without trying the others (an ample set): all messages of one
 * task attempt, or one event that commutes with every other event. Returns undefined if there is no such set.
 */
export function chooseJobAmpleSet(
  context: JobAmpleSetContext,
  settings: MapReduceSettings,
): readonly (Pending | PendingTimer<MapReduceTimer>)[] | undefined {
  const cluster = mapReduceClusterOf(context.world)
  if (!areAttemptsSafeFromFailure(context, cluster) || hasSafetyViolation(context, cluster)) return undefined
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

/**
 * Returns the timer at which one reducer finishes computing, if it may fire first. After the map phase, the order in
 * which reducers finish matters only to the failure detectors, so these must be idle.
 */
function chooseReducerWork({ context, cluster, settings }: JobState): PendingTimer<MapReduceTimer>[] | undefined {
  const { job } = cluster.master
  if (job?.phase !== 'running' || job.mapsDone < job.maps.length || job.waitingReduces.length > 0) return undefined
  const work = context.timers.find(
    ({ timer }) => timer.kind === 'worked' && timer.attempt.startsWith('r') && soleAttemptsOf(job).has(timer.attempt),
  )
  return work !== undefined && willFailureDetectorsStayQuiet(context, cluster, settings) ? [work] : undefined
}

/** Whether the node can still crash. If so, the order matters: a crash before a delivery discards the message. */
function mayCrash(node: Address, { context: { faultsLeft, world, actions } }: JobState): boolean {
  if (faultsLeft.crashes > 0 && world.state(node)?.role === 'worker') return true
  return actions.some((action) => action.do === 'crash' && action.node === node)
}

const hasDuplicateFetch = cacheByIdentity(({ reduces }: MapReduceWorkerState): boolean =>
  Object.values(reduces).some((attempt) => listAttemptIdIfFetchedTwice(attempt).length > 0),
)

/**
 * Whether an invariant is violated in this state. The model checker does not check the states between consecutive ample
 * sets. So a state with a violation must get no ample set, or the violation would go unnoticed.
 */
function hasSafetyViolation({ world }: JobAmpleSetContext, { workers }: MapReduceCluster): boolean {
  return isFileDataSentViaNamenode(world) || workers.some(({ state }) => hasDuplicateFetch(state))
}

function commutesWithAllEvents(pending: Pending, { context, cluster, settings }: JobState): boolean {
  const { message, to } = pending
  const { job } = cluster.master
  switch (message.kind) {
    // If a ping overtakes an assignment, the master sends the assignment again. The worker ignores this second copy.
    case 'assignMap':
    case 'assignReduce': {
      const { maps, reduces, chain } = context.world.state(to) as MapReduceWorkerState
      const attempts = message.kind === 'assignMap' ? maps : reduces
      return message.chain?.run === chain?.run && Object.hasOwn(attempts, ownerOf(pending) as string)
    }
    // A finished map output never changes, so the reply is the same at any time.
    case 'fetch':
      return true
    // The client reaches the same state whether this confirmation arrives before or after the job's result.
    case 'submitted':
      return true
    // The timing of this report does not matter. The master uses it to skip updates that the reducer would ignore
    // anyway, and to handle failures, which are ruled out here.
    case 'copied':
      return true
    // The order of these reports matters only if a task is waiting for the freed slot, or if the task has a second
    // running attempt.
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

/**
 * Whether it makes no difference in which order the remaining map tasks finish. It does make a difference to a reducer
 * that starts before the last of them has finished.
 */
function isMapOrderIrrelevant(job: MapReduceJob, { slowstart, lines }: MapReduceSettings): boolean {
  const { maps, mapsDone, waitingMaps, waitingReduces, reduces } = job
  if (waitingMaps.length > 0) return false
  if (waitingReduces.length === 0) return mapsDone === maps.length - 1
  const waitsForAllMaps = !lines.skipsBarrier && Math.ceil(slowstart * maps.length) === maps.length
  return waitsForAllMaps && waitingReduces.length === reduces.length
}

/**
 * Finds the attempts that are the only running attempt of their task, so no backup can finish first and get them
 * killed. Returns a map from attempt id to task.
 */
const soleAttemptsOf = cacheByIdentity(({ maps, reduces }: MapReduceJob) => {
  const sole = new Map<TaskAttemptId, MapReduceTask>()
  for (const task of [...maps, ...reduces]) {
    const [first, rival] = task.attempts.filter(({ state }) => state === 'running')
    if (first !== undefined && rival === undefined) sole.set(`${task.id}.${first.attempt}`, task)
  }
  return sole
})

/**
 * Returns the id of the task attempt that a message belongs to, or the client's address while the client writes the
 * input. Returns undefined for other messages, such as reports to the master.
 */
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
      return attemptIdFromHdfsClientId(message.reader)
    case 'allocate':
    case 'allocated':
    case 'write':
    case 'stored':
    case 'complete':
    case 'completed':
      return attemptIdFromHdfsClientId(message.writer)
    default:
      return undefined
  }
})

/**
 * Whether the task attempt or client `owner` is safe from all other events until one of its messages (`group`) arrives.
 */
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
    // Until all map tasks are done, the master may send another update, which could overtake these messages.
    case 'assignReduce':
    case 'outputs':
      return job.mapsDone === job.maps.length
    // A later update from the master only adds a map output to the reducer's queue, so its order with this fetch does
    // not matter.
    case 'fetch':
    case 'piece': {
      if (job.mapsDone === job.maps.length) return true
      const worker = task.attempts.find(({ state }) => state === 'running')?.worker
      const reducer = findByName(cluster.workers, worker)?.state.reduces[owner]
      if (reducer === undefined || settings.lines.skipsBarrier) return false
      return [message.map, ...reducer.queue].every((map) => job.maps[map]?.state === 'done')
    }
    // If the writer's own datanode is usable, the pipeline starts there. Otherwise it starts at the namenode's
    // round-robin position, which other writes change, so the order would matter.
    case 'allocate':
      return cluster.namenode.datanodes[from]?.alive === true && !message.excluded.includes(from as string)
    // The first attempt that closes the output file wins, so no other attempt may be about to close the same file.
    case 'complete':
      return (
        task.attempts.every(({ state, worker }) => state === 'running' || !isNodeUp(context.world, worker)) &&
        context.messages.every(
          ({ message: other }) => other.kind !== 'complete' || other === message || other.file !== message.file,
        )
      )
    default:
      return true
  }
}
