import type { Sentence } from '../../../engine/record/stepNote.ts'
import { capitalize, formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import type { TrackedTaskAttempt } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { changedValueInSentence as mark, nodeInSentence, say } from '../../sentence.ts'
import { isRemoteRead, type SkipReason, type TaskPlacement } from './taskPlacements.ts'
import { describeUserPlacement } from './userPlacement.ts'

const SKIP_PHRASES: Readonly<Record<SkipReason, readonly [singular: string, plural: string, past: string]>> = {
  busy: ['has no free slot', 'have no free slot', 'had no free slot then'],
  dead: ['is marked dead', 'are marked dead', 'had been marked dead'],
  tried: ['has already tried this task', 'have already tried this task', 'had already tried this task'],
}

const PASSED_OVER_LABELS: Readonly<Record<SkipReason, string>> = { busy: 'busy', dead: 'dead', tried: 'already tried' }
const MAX_NAMED_WORKERS = 3

/** Returns a text such as "idle; w1, w2 busy", which tells the idle workers of several reducers apart. */
function formatReasonForIdleWorker(passedOver: TaskPlacement['passedOver']): string {
  if (passedOver.length === 0) return 'first idle worker'
  const clauses = Object.entries(PASSED_OVER_LABELS).flatMap(([name, label]) => {
    const workers = passedOver.filter(({ reason }) => reason === name).map(({ worker }) => worker)
    if (workers.length === 0) return []
    return `${workers.length > MAX_NAMED_WORKERS ? count(workers.length, 'worker') : workers.join(', ')} ${label}`
  })
  return ['idle', ...clauses].join('; ')
}

/** Returns the few words that travel with a task. */
export function formatReasonForWorker({ read, task, worker, runningTasks, passedOver, byUser }: TaskPlacement): string {
  if (byUser) return 'your choice'
  if (read === undefined) return runningTasks === 0 ? formatReasonForIdleWorker(passedOver) : 'fewest running tasks'
  return {
    local: `${worker} stores split ${task}`,
    newReplica: 'has a new replica',
    sameRack: `rack has split ${task}`,
    remote: 'no local replica',
  }[read]
}

/** Returns a clause such as "its replicas are on w1 and w2, which have no free slot". */
export function explainRemoteRead({ skipped, hasNewReplicas, byUser }: TaskPlacement, isPast = false): string {
  if (byUser) return `you chose ${byUser.worker}, which ${isPast ? 'had' : 'has'} no replica`
  const listWorkers = (some: typeof skipped) => formatTruncatedList(some.map(({ worker }) => worker))
  if (skipped.length === 0) return 'the master knows of no replica'
  const replicas =
    skipped.length === 1
      ? `${hasNewReplicas ? 'original' : 'only'} replica ${isPast ? 'was' : 'is'}`
      : `${hasNewReplicas ? 'original ' : ''}replicas ${isPast ? 'were' : 'are'}`
  const place = `its ${replicas} on ${listWorkers(skipped)}`
  const groups = Object.entries(SKIP_PHRASES).flatMap(([name, phrases]) => {
    const group = skipped.filter(({ reason }) => reason === name)
    return group.length > 0
      ? { workers: listWorkers(group), phrase: phrases[isPast ? 2 : Number(group.length > 1)] }
      : []
  })
  return groups.length === 1
    ? `${place}, which ${groups[0]?.phrase}`
    : `${place}, but ${groups.map(({ workers, phrase }) => `${workers} ${phrase}`).join(', and ')}`
}

const NEW_REPLICA_CLAUSE = ', which has a free slot. By chance, HDFS has just copied the split there'

function explainRepeatedPlacement(placement: TaskPlacement, previous: TrackedTaskAttempt): Sentence {
  const { id, task, purpose, read } = placement
  const [name, old] = [formatMapReduceTask(id), previous.worker]
  const cause =
    purpose === 'backup'
      ? `${capitalize(name)} is slow`
      : previous.state === 'lost' || previous.why?.kind === 'outputUnavailable'
        ? `The work of ${name} on ${old} is lost`
        : `${capitalize(name)} has failed on ${old}`
  const reason =
    read === undefined
      ? ', which has a free slot'
      : read === 'local'
        ? `, which stores split ${task}`
        : read === 'newReplica'
          ? NEW_REPLICA_CLAUSE
          : `. Split ${task} must cross the network, because ${explainRemoteRead(placement)}`
  return say`${cause}, so the master ${mark(`sends a ${purpose}`)} to worker ${nodeInSentence(placement.worker)}${reason}.`
}

function explainMapPlacement(placement: TaskPlacement): Sentence {
  const { task, read } = placement
  const worker = nodeInSentence(placement.worker)
  if (read === 'newReplica')
    return say`The master ${mark(`sends map task ${task}`)} to worker ${worker}${NEW_REPLICA_CLAUSE}.`
  return read === 'local'
    ? say`The master ${mark('moves the computation to the data')}: it sends map task ${task} to worker ${worker}, because ${placement.worker} stores split ${task} and has a free slot.`
    : say`Map task ${task} goes to worker ${worker}. Split ${task} ${mark(read === 'sameRack' ? 'must travel within the rack' : 'must cross the network')}, because ${explainRemoteRead(placement)}.`
}

/** Explains the placements of one step. `waiting` counts the tasks of the same kind that are still without a worker. */
export function explainPlacements(all: readonly TaskPlacement[], waiting = 0): Sentence | undefined {
  const [first] = all
  if (first === undefined) return undefined
  const placements = all.filter(({ kind }) => kind === first.kind)
  // The user's latest choice is assigned last.
  const byUser = placements.findLast((one) => one.byUser)?.byUser
  if (byUser) return describeUserPlacement(byUser)
  if (first.previous) return explainRepeatedPlacement(first, first.previous)
  if (first.kind === 'reduce')
    return say`A reducer ${mark('cannot move to its data')}, because it fetches from every map task. So ${placements.length + waiting > 1 ? 'each' : 'the'} reducer goes to ${placements.every(({ runningTasks }) => runningTasks === 0) ? 'the next idle worker' : 'the free worker with the fewest running tasks'}.`
  if (placements.length === 1) return explainMapPlacement(first)
  const remote = placements.filter(isRemoteRead)
  const local = placements.length - remote.length
  if (remote[0] === undefined)
    return say`The master ${mark('moves the computation to the data')}: it sends ${count(local, 'map task')} to workers that store their splits.${waiting > 0 ? ` The other ${waiting === 1 ? 'task' : count(waiting, 'task')} must wait for a free slot.` : ''}`
  return say`The master ${mark(`moves ${local} of ${placements.length} map tasks to their data`)}. Split ${remote[0].task} must cross the network, because ${explainRemoteRead(remote[0])}.`
}
