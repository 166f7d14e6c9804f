import type { World } from '../../../engine/kernel/world.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import {
  attemptIdFromHdfsClientId,
  findTaskOfJob,
  formatAttemptId,
  type InputSplit,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceState,
  type MapReduceTaskKind,
  NAMENODE,
  parseAttemptId,
  type TaskAttemptId,
  type TrackedTaskAttempt,
} from '../../../protocols/mapreduce/state.ts'
import { findUserPlacement, type UserPlacement } from './userPlacement.ts'

/** Why the master could not use a worker with a replica. `tried` means that the task runs or has failed there. */
export type SkipReason = 'dead' | 'busy' | 'tried'

/** One decision of the scheduler. */
export interface TaskPlacement {
  readonly id: TaskAttemptId
  readonly kind: MapReduceTaskKind
  readonly task: number
  readonly worker: string
  /** The run number of the job, because the jobs of a chain use the same attempt IDs. */
  readonly run: number
  readonly assignment: MessageRecord
  readonly purpose: 'first' | 'backup' | 'retry'
  /** For a backup or a retry, the attempt that it replaces. */
  readonly previous: TrackedTaskAttempt | undefined
  /** Undefined for a reducer. In a cluster with one rack, every other worker is `remote`. */
  readonly read: 'local' | 'newReplica' | 'sameRack' | 'remote' | undefined
  readonly byUser: UserPlacement | undefined
  /** Whether HDFS has copied the split since the job began. The master does not learn of such replicas. */
  readonly hasNewReplicas: boolean
  /** The number of tasks that the worker was running when the master chose it. */
  readonly runningTasks: number
  /** For a reducer on an idle worker, the workers that come earlier in the master's list and so would win a tie. */
  readonly passedOver: TaskPlacement['skipped']
  /** For a read that is not local, the workers with a replica. */
  readonly skipped: readonly { readonly worker: string; readonly reason: SkipReason }[]
}

const cache = new WeakMap<object, { readonly length: number; readonly placements: readonly TaskPlacement[] }>()

/** Returns every placement of a run, in the order of the scheduler's decisions. */
export function listTaskPlacements(recording: Recording<MapReduceState>): readonly TaskPlacement[] {
  const known = cache.get(recording)
  if (known?.length === recording.length) return known.placements
  const placements = recording.messages.flatMap((record) => describeAssignment(recording, record) ?? [])
  cache.set(recording, { length: recording.length, placements })
  return placements
}

function describeAssignment(
  recording: Recording<MapReduceState>,
  assignment: MessageRecord,
): TaskPlacement | undefined {
  const message = assignment.message as MapReduceMessage
  if (message.kind !== 'assignMap' && message.kind !== 'assignReduce') return undefined
  const { before, after } = recording.step(assignment.sentStep) ?? {}
  if (before?.role !== 'master' || after?.role !== 'master' || after.job === null) return undefined
  const { job } = after
  const kind = message.kind === 'assignMap' ? 'map' : 'reduce'
  const id = formatAttemptId(kind, message.task, message.attempt)
  const attempt = findAttempt(job, id)
  const isResent = before.job?.run === job.run && findAttempt(before.job, id) !== undefined
  if (attempt === undefined || isResent) return undefined
  const { attempts = [], earlier = 0 } = findTaskOfJob(job, kind, message.task) ?? {}
  const older = attempts.slice(earlier, message.attempt)
  const split = message.kind === 'assignMap' && attempt.locality !== 'node' ? message.split : undefined
  const hosts = split?.hosts ?? []
  const newReplicas = split
    ? listReplicas(recording.frame(assignment.sentStep), split).filter((name) => !hosts.includes(name))
    : []
  const isNewReplica = newReplicas.includes(attempt.worker)
  const byUser =
    attempt.masterChoice === undefined
      ? undefined
      : findUserPlacement(recording.frame(assignment.sentStep), job, message.task, attempt)
  const countRunningTasks = (worker: string) => {
    const { maps = [], reduces = [] } = after.workers[worker] ?? {}
    return listEarlierAttempts(job, id, [...maps, ...reduces]).length
  }
  const runningTasks = countRunningTasks(attempt.worker)
  const names = kind === 'reduce' && runningTasks === 0 ? Object.keys(after.workers) : []
  return {
    id,
    kind,
    task: message.task,
    worker: attempt.worker,
    run: job.run,
    assignment,
    purpose: attempt.backup ? 'backup' : older.length > 0 ? 'retry' : 'first',
    previous: older.findLast(({ state }) => state !== 'killed') ?? older.at(-1),
    read: isNewReplica ? 'newReplica' : classifyRead(after, attempt),
    byUser: byUser && isNewReplica ? { ...byUser, isLocal: true } : byUser,
    hasNewReplicas: newReplicas.length > 0,
    runningTasks,
    passedOver: names.slice(0, names.indexOf(attempt.worker)).map((worker) => ({
      worker,
      reason: !after.workers[worker]?.alive ? 'dead' : countRunningTasks(worker) > 0 ? 'busy' : 'tried',
    })),
    skipped: (attempt.masterChoice === undefined ? hosts : []).map((worker) => ({
      worker,
      reason: findSkipReason(after, job, id, worker),
    })),
  }
}

/** Returns the workers that the namenode lists for the block in which a split starts. */
function listReplicas(frame: World<MapReduceState>, { file, offset }: InputSplit): readonly string[] {
  const namenode = frame.state(NAMENODE)
  const blocks = (namenode?.role === 'namenode' && namenode.files[file]) || []
  return blocks[Math.floor(offset / (blocks[0]?.bytes || 1))]?.replicas ?? []
}

export const isRemoteRead = ({ read }: TaskPlacement): boolean => read === 'sameRack' || read === 'remote'

export function findAttempt(job: MapReduceJob, id: TaskAttemptId): TrackedTaskAttempt | undefined {
  const { kind, task, attempt } = parseAttemptId(id)
  return findTaskOfJob(job, kind, task)?.attempts[attempt]
}

function classifyRead({ workers }: MapReduceMasterState, { worker, locality }: TrackedTaskAttempt) {
  if (locality === null) return undefined
  if (locality === 'node') return 'local'
  const hasOtherRack = Object.values(workers).some(({ rack }) => rack !== workers[worker]?.rack)
  return locality === 'rack' && hasOtherRack ? 'sameRack' : 'remote'
}

function findSkipReason(
  { workers }: MapReduceMasterState,
  job: MapReduceJob,
  id: TaskAttemptId,
  host: string,
): SkipReason {
  const tracked = workers[host]
  if (!tracked?.alive) return 'dead'
  return listEarlierAttempts(job, id, tracked.maps).length >= tracked.slots ? 'busy' : 'tried'
}

/** One step can place many tasks. Operations are numbered in order, so this leaves out those placed after `id`. */
function listEarlierAttempts(job: MapReduceJob, id: TaskAttemptId, running: readonly TaskAttemptId[]) {
  const operationOf = (attempt: TaskAttemptId) => findAttempt(job, attempt)?.operation ?? 0
  return running.filter((other) => operationOf(other) < operationOf(id))
}

/** Returns the worker whose replica a map attempt reads, or undefined if no replica has reached the attempt. */
export function findWorkerServingSplit({ messages }: Recording<MapReduceState>, placement: TaskPlacement) {
  if (!isRemoteRead(placement)) return placement.worker
  const reply = messages.find((record) => {
    const message = record.message as MapReduceMessage
    return (
      record.id > placement.assignment.id &&
      message.kind === 'data' &&
      message.data !== null &&
      attemptIdFromHdfsClientId(message.reader) === placement.id
    )
  })
  return reply && String(reply.from)
}

/** Counts the map tasks of a job whose latest attempt was placed beside its split. */
export function countLocalReads({ maps }: MapReduceJob): { local: number; placed: number } {
  const latest = maps.flatMap(
    ({ attempts, earlier, output }) => attempts[output?.attempt ?? -1] ?? attempts.slice(earlier).at(-1) ?? [],
  )
  return { local: latest.filter(({ locality }) => locality === 'node').length, placed: latest.length }
}
