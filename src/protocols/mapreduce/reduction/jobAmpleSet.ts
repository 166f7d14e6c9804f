// Partial-order reduction for a MapReduce job. The messages of one task attempt read and change only that attempt, its
// own output blocks, and data that no longer changes. They commute with the events of all other attempts, so the search
// may deliver them first, provided that no other event can send the attempt a message in the meantime.
//
// Two block allocations commute up to the numbers of the new blocks, which no property reads. Closing an output file
// is visible only to liveness properties. Their verdict depends on where runs end, and reordering does not change that.

import type { PendingMessage } from '../../../engine/checker/modelCheckSpec.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { isFileDataSentViaNamenode } from '../../hdfs/checks/invariants.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../cluster.ts'
import type { MapReduceMessage } from '../messages.ts'
import { attemptIdsWithDuplicateFetch } from '../properties.ts'
import type { MapReduceSettings } from '../settings.ts'
import {
  attemptIdOfHdfsUser,
  formatAttemptId,
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceJob,
  type MapReduceTask,
  parseAttemptId,
  type TaskAttemptId,
} from '../state.ts'
import { isCalmPeriod, type JobAmpleSetContext } from './calmPeriod.ts'

type Pending = PendingMessage<MapReduceMessage>

interface JobState {
  readonly context: JobAmpleSetContext
  readonly cluster: MapReduceCluster
  readonly settings: MapReduceSettings
}

/** Returns the messages of one attempt, or one message that commutes with all other events. */
export function chooseJobAmpleSet(context: JobAmpleSetContext, settings: MapReduceSettings): Pending[] | undefined {
  const { messages, world } = context
  if (messages.length === 0) return undefined
  const cluster = mapReduceClusterOf(world)
  if (!isCalmPeriod(context, cluster) || hasSafetyViolation(context, cluster)) return undefined
  const state = { context, cluster, settings }
  // A crash discards the messages to its node, so it does not commute with their delivery.
  const { actions, faultsLeft } = context
  const mayCrash = (node: Address) =>
    (faultsLeft.crashes > 0 && world.state(node)?.role === 'worker') ||
    actions.some((action) => action.do === 'crash' && action.node === node)
  let smallest: Pending[] | undefined
  for (const pending of messages) {
    if (mayCrash(pending.to)) continue
    if (commutesWithAllEvents(pending.message, state)) return [pending]
    const owner = ownerOf(pending)
    if (owner === undefined) continue
    const group = messages.filter((other) => ownerOf(other) === owner)
    if (group.length >= (smallest?.length ?? Number.POSITIVE_INFINITY) || group.some(({ to }) => mayCrash(to))) continue
    if (!isUndisturbed(owner, group, state)) continue
    if (group.length === 1) return group
    smallest = group
  }
  return smallest
}

/** The search does not check the states inside a chain of ample sets, so a chain must end at a violation. */
function hasSafetyViolation({ world }: JobAmpleSetContext, { workers }: MapReduceCluster): boolean {
  return (
    isFileDataSentViaNamenode(world) ||
    workers.some(({ state }) => Object.values(state.reduces).some((a) => attemptIdsWithDuplicateFetch(a).length > 0))
  )
}

function commutesWithAllEvents(message: MapReduceMessage, { cluster, settings }: JobState): boolean {
  const { job } = cluster.master
  switch (message.kind) {
    // The client ends in the same state if the result of the job overtakes this confirmation.
    case 'submitted':
      return true
    // The master uses this report only to omit updates that the reducer would ignore, and after a failure.
    case 'copied':
      return true
    // The order of these reports matters only if a task is waiting for the freed slot, or a rival attempt may win.
    case 'mapDone':
      return (
        job !== null && isOnlyAttempt(job.maps[message.task], message.attempt) && isMapOrderIrrelevant(job, settings)
      )
    case 'reduceDone':
      return (
        job !== null &&
        isOnlyAttempt(job.reduces[message.task], message.attempt) &&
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

/** Whether the attempt is the task's only running attempt, so that the master will not kill it in favor of a backup. */
function isOnlyAttempt(task: MapReduceTask | undefined, attempt: number): boolean {
  const isAsExpected = task?.attempts.every((record) => (record.state === 'running') === (record.attempt === attempt))
  return isAsExpected === true && task?.state === 'running'
}

/** Returns the attempt that a message belongs to, or the client for the write of the input. Reports have no owner. */
function ownerOf({ message }: Pending): string | undefined {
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
}

/** Whether no event outside `group` can affect the owner of these messages before one of them arrives. */
function isUndisturbed(owner: string, group: readonly Pending[], state: JobState): boolean {
  const { job } = state.cluster.master
  if (owner === MAPREDUCE_CLIENT) return job === null
  if (job?.phase !== 'running' || !/^[mr]\d+\.\d+$/.test(owner)) return false
  const { kind, task, attempt } = parseAttemptId(owner)
  const tracked = (kind === 'map' ? job.maps : job.reduces)[task]
  if (tracked === undefined || !isOnlyAttempt(tracked, attempt)) return false
  if (state.context.timers.some(({ timer }) => timer.kind === 'worked' && timer.attempt === owner)) return false
  return kind === 'map' || group.every((pending) => isReducerEventIndependent(pending, owner, tracked, job, state))
}

function isReducerEventIndependent(
  { from, message }: Pending,
  owner: TaskAttemptId,
  task: MapReduceTask,
  job: MapReduceJob,
  { context, cluster, settings }: JobState,
): boolean {
  const workerOf = (node: Address) => cluster.workers.find(({ name }) => name === node)
  switch (message.kind) {
    // A later update from the master could overtake these messages.
    case 'assignReduce':
    case 'outputs':
      return from === MAPREDUCE_MASTER && job.mapsDone === job.maps.length
    // A later update appends another map output to the reducer's queue, with the same result before or after this fetch.
    case 'fetch':
    case 'piece': {
      if (job.mapsDone === job.maps.length) return true
      const reducer = workerOf(task.attempts[parseAttemptId(owner).attempt]?.worker ?? '')?.state.reduces[owner]
      if (reducer === undefined || settings.lines.skipsBarrier) return false
      return [message.map, ...reducer.queue].every((map) => job.maps[map]?.state === 'done')
    }
    // A writer on a live datanode gets its own pipeline. Other writers share the namenode's round-robin position.
    case 'allocate':
      return cluster.namenode.datanodes[from]?.alive === true && !message.excluded.includes(from as string)
    // The first attempt that closes the file wins.
    case 'complete':
      return (
        task.attempts.every(({ state, worker }) => state === 'running' || !workerOf(worker)?.isUp) &&
        context.messages.every(
          ({ message: other }) => other.kind !== 'complete' || other === message || other.file !== message.file,
        )
      )
    default:
      return true
  }
}
