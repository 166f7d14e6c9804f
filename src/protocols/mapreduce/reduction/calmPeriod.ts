// Partial-order reduction needs to know that nothing can interrupt a running task attempt until its next message
// arrives. We call this interval a calm period. Timeouts, retries and backup tasks cannot interrupt the attempt,
// because the model checker fires their timers only when no message is in flight. The functions in this file rule out
// the other causes of an interruption.

import type { AmpleSetContext } from '../../../engine/checker/modelCheckSpec.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { pseudocodeMutationsOf } from '../../../engine/scenario/codeMutations.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { cacheByIdentity } from '../../collections.ts'
import { isBlockMaintenanceActive } from '../../hdfs/namenode/reReplication.ts'
import type { NamenodeState } from '../../hdfs/state.ts'
import type { MapReduceCluster } from '../cluster.ts'
import type { MapReduceAction, MapReduceScenario } from '../config.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import type { MapReduceMessage, MapReduceTimer } from '../messages.ts'
import { type MapReduceSettings, settingsOfEachJob } from '../settings.ts'
import {
  formatAttemptId,
  MAPREDUCE_MASTER,
  type MapReduceMasterState,
  type MapReduceState,
  type MapReduceWorkerState,
  NAMENODE,
} from '../state.ts'
import { runTasksWithoutSimulation } from '../user-functions/runTasks.ts'

export type JobAmpleSetContext = AmpleSetContext<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceAction>

/** The actions that neither restart a node, nor change the network, nor change a file. */
const CALM_ACTIONS: ReadonlySet<string> = new Set(['submit', 'slow', 'crash', 'advance'])

/**
 * Whether one of the user's functions may throw. The functions are deterministic, so running every task once is enough
 * to find out.
 */
export function canUserFunctionFail(scenario: MapReduceScenario): boolean {
  const config = scenario.config
  const jobs = settingsOfEachJob(config, pseudocodeMutationsOf(scenario))
  const { shape, lines } = jobs[0] as MapReduceSettings
  if (shape.own === undefined) return false
  // With these pseudocode changes, the functions get inputs that the test run below does not cover, so they may fail.
  if (lines.skipsBarrier || !lines.finishesRecords || !lines.sorts) return true
  return [...runTasksWithoutSimulation(jobs, jobInputFiles(config, scenario.files))].some(
    ({ error }) => error !== undefined,
  )
}

/** Whether no attempt can fail, and no worker can register, before all messages in flight have arrived. */
export function areAttemptsSafeFromFailure(context: JobAmpleSetContext, cluster: MapReduceCluster): boolean {
  const { losses, duplicates, timeouts } = context.faultsLeft
  return (
    losses + duplicates + timeouts === 0 &&
    context.world.networkPartition === undefined &&
    context.actions.every((action) => CALM_ACTIONS.has(action.do)) &&
    context.messages.every(({ message }) => isCalmMessage(message)) &&
    canServeAllReads(cluster.namenode) &&
    canAllWritesFindDatanodes(context, cluster) &&
    areMapOutputsInPlace(cluster)
  )
}

function isCalmMessage(message: MapReduceMessage): boolean {
  switch (message.kind) {
    case 'ping':
    case 'pong':
    case 'heartbeat':
    case 'register':
    case 'registered':
    case 'attemptFailed':
    case 'fetchFailed':
    case 'delete':
    case 'findPrimary':
      return false
    case 'located':
      return message.locations.length > 0
    case 'allocated':
      return message.pipeline.length > 0
    case 'piece':
      return message.piece !== null
    default:
      return true
  }
}

/** Whether no file is being changed or repaired, and the namenode knows a live replica of every block. */
const canServeAllReads = cacheByIdentity((namenode: NamenodeState): boolean => {
  const { datanodes, files, leases, open } = namenode
  return (
    !isBlockMaintenanceActive(namenode) &&
    leases === undefined &&
    Object.values(open).every(({ lease }) => lease === undefined) &&
    Object.values(files).every((blocks) =>
      blocks.every(({ replicas }) => replicas.some((name) => datanodes[name]?.alive)),
    )
  )
})

/**
 * Counts the live datanodes. Returns 0 if any disk has a limited size, because a write could then fail for lack of
 * space.
 */
const countWritableDatanodes = cacheByIdentity(({ datanodes }: NamenodeState): number => {
  const all = Object.values(datanodes)
  return all.some(({ disk }) => disk !== undefined) ? 0 : all.filter(({ alive }) => alive).length
})

const countExcludedDatanodes = cacheByIdentity(({ reduces }: MapReduceWorkerState): number =>
  maxOverItems(Object.values(reduces), ({ write }) => write?.excluded.length ?? 0, 0),
)

/**
 * Whether every write will still find a datanode. A write fails once it has excluded all live datanodes, and each
 * failure report in flight may exclude one more.
 */
function canAllWritesFindDatanodes({ messages }: JobAmpleSetContext, { namenode, workers }: MapReduceCluster): boolean {
  let writable = countWritableDatanodes(namenode)
  for (const { message } of messages) if (message.kind === 'stored' && message.failed !== null) writable--
  return workers.every(({ state }) => countExcludedDatanodes(state) < writable)
}

const finishedMapAttemptsOf = cacheByIdentity(({ job }: MapReduceMasterState) =>
  (job?.maps ?? []).flatMap(({ output }, task) =>
    output === null ? [] : [{ worker: output.worker, id: formatAttemptId('map', task, output.attempt) }],
  ),
)

/**
 * Whether every running worker still has the map outputs that the master expects there. Otherwise a fetch could fail.
 */
function areMapOutputsInPlace({ master, workers }: MapReduceCluster): boolean {
  for (const { worker, id } of finishedMapAttemptsOf(master))
    for (const { name, isUp, state } of workers)
      if (name === worker && isUp && state.maps[id]?.phase !== 'done') return false
  return true
}

/**
 * Whether it is certain that no node is marked dead before the running computations finish. This holds if the master
 * and the namenode have already noticed every crash. It also holds if a request timeout is pending, because the model
 * checker then uses this order: first the computations, then the timeout, and last the failure detectors' timers.
 */
export function willFailureDetectorsStayQuiet(
  { otherTimers, actions, faultsLeft, world }: JobAmpleSetContext,
  { master, namenode, workers }: MapReduceCluster,
  { speculative, patience }: MapReduceSettings,
): boolean {
  // A future crash gives the detectors something new to notice, and could also cancel the pending timeout.
  if (faultsLeft.crashes > 0 || actions.some((action) => action.do === 'crash')) return false
  if (speculative || !isNodeUp(world, MAPREDUCE_MASTER) || !isNodeUp(world, NAMENODE)) return false
  if (otherTimers.some(({ timer }) => timer.kind === 'noWrite' || timer.kind === 'noPiece')) return true
  return workers.every(({ name, isUp }) => {
    const tracked = master.workers[name]
    if (tracked === undefined) return false
    const { alive, heard } = tracked
    const isOverdue = alive && (master.job?.tick ?? 0) - heard >= patience
    return alive === isUp && !isOverdue && namenode.datanodes[name]?.alive === isUp
  })
}
