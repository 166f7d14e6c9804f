// The model checker fires timeouts and failure detectors only when no message is in flight. So until a given message
// arrives, no node is marked dead, no request is retried and no backup task starts. The tests in this file rule out the
// remaining events that could disturb a running attempt during that period.

import type { AmpleSetContext } from '../../../engine/checker/modelCheckSpec.ts'
import { codeVariantOf } from '../../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { isBlockMaintenanceActive } from '../../hdfs/namenode/reReplication.ts'
import type { NamenodeState } from '../../hdfs/state.ts'
import type { MapReduceCluster } from '../cluster.ts'
import type { MapReduceConfig } from '../config.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import type { MapReduceMessage, MapReduceTimer } from '../messages.ts'
import { type MapReduceSettings, settingsOfEachJob } from '../settings.ts'
import { formatAttemptId, type MapReduceState } from '../state.ts'
import { runTasksDirectly } from '../user-functions/runTasks.ts'

export type JobAmpleSetContext = AmpleSetContext<MapReduceState, MapReduceMessage, MapReduceTimer>

/** The actions that neither restart a node, nor change the network, nor change a file. */
const CALM_ACTIONS: ReadonlySet<string> = new Set(['submit', 'slow', 'crash', 'advance'])

/** Whether one of the user's functions may throw. Functions are deterministic, so one direct run of all tasks decides. */
export function canUserFunctionFail(scenario: Scenario): boolean {
  const config = scenario.config as MapReduceConfig
  const jobs = settingsOfEachJob(config, codeVariantOf(scenario))
  const { shape, lines } = jobs[0] as MapReduceSettings
  if (shape.own === undefined) return false
  // These changes to the pseudocode give the functions other inputs than the direct run does.
  if (lines.skipsBarrier || !lines.finishesRecords || !lines.sorts) return true
  return [...runTasksDirectly(jobs, jobInputFiles(config, scenario.files))].some(({ error }) => error !== undefined)
}

/** Whether no attempt can fail, and no worker can register, before all messages in flight have arrived. */
export function isCalmPeriod(context: JobAmpleSetContext, cluster: MapReduceCluster): boolean {
  const { losses, duplicates, timeouts } = context.faultsLeft
  return (
    losses + duplicates + timeouts === 0 &&
    context.world.networkPartition === undefined &&
    context.actions.every((action) => CALM_ACTIONS.has(action.do)) &&
    context.messages.every(({ message }) => isCalmMessage(message)) &&
    !isBlockMaintenanceActive(cluster.namenode) &&
    canAllBlocksBeLocated(cluster.namenode) &&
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

function canAllBlocksBeLocated({ datanodes, files, leases, open }: NamenodeState): boolean {
  // A lease means that a user is changing a file.
  if (leases !== undefined || Object.values(open).some(({ lease }) => lease !== undefined)) return false
  if (Object.values(datanodes).every(({ alive }) => alive)) return true
  return Object.values(files).every((blocks) =>
    blocks.every(({ replicas }) => replicas.some((name) => datanodes[name]?.alive)),
  )
}

/** A write fails if it has excluded every live datanode. Each failure report in flight may exclude one more. */
function canAllWritesFindDatanodes({ messages }: JobAmpleSetContext, { namenode, workers }: MapReduceCluster): boolean {
  let spare = 0
  for (const { alive, disk } of Object.values(namenode.datanodes)) {
    if (disk !== undefined) return false
    if (alive) spare++
  }
  for (const { message } of messages) if (message.kind === 'stored' && message.failed !== null) spare--
  return workers.every(({ state }) =>
    Object.values(state.reduces).every(({ write }) => (write?.excluded.length ?? 0) < spare),
  )
}

/** A running worker that has lost a map output would answer a fetch with an error. */
function areMapOutputsInPlace({ master, workers }: MapReduceCluster): boolean {
  return (master.job?.maps ?? []).every(({ output }, task) => {
    if (output === null) return true
    const worker = workers.find(({ name }) => name === output.worker)
    return !worker?.isUp || worker.state.maps[formatAttemptId('map', task, output.attempt)]?.phase === 'done'
  })
}
