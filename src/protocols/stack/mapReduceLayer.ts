import { decodeUtf8 } from '../../engine/input/utf8.ts'
import type { Address, TimerId } from '../../engine/kernel/role.ts'
import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { namenodeRole } from '../hdfs/namenode/namenode.ts'
import type { MapReduceConfig } from '../mapreduce/config.ts'
import { parsePairs } from '../mapreduce/data/pairs.ts'
import { mapReduceClientRole } from '../mapreduce/roles/client.ts'
import { mapReduceWorkerRole } from '../mapreduce/roles/workerRole.ts'
import { type MapReduceSettings, mapReduceSettingsOf } from '../mapreduce/settings.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceClientState,
  type MapReduceWorkerState,
  NAMENODE,
} from '../mapreduce/state.ts'
import { QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS } from './addresses.ts'
import { createJobtrackerOnMesos } from './jobtracker.ts'
import { type UntypedNodeRole, wrapRoleAsLayer } from './layerRequests.ts'

/**
 * Returns how many seconds the client waits for its job. After that, the scenario continues with its next action.
 *
 * The timeout is 120 s for recovery from a failure, plus four times the time that one machine needs to process the
 * input. The factor 4 allows for a job that runs twice and whose map output is twice as large as its input.
 */
function stackJobTimeout_s({
  input,
  costs: { task_start_s, ...rates },
}: Pick<MapReduceConfig, 'input' | 'costs'>): number {
  const megabytes = new TextEncoder().encode(JSON.stringify(input)).length / 1e6
  const pass_s = Object.values(rates).reduce((sum, rate) => sum + megabytes / rate, 2 * task_start_s)
  return Math.min(3600, Math.ceil(120 + 4 * pass_s))
}

/**
 * Creates the MapReduce and HDFS handlers for the lab that combines all systems. Here Mesos places the tasks, lost
 * blocks are re-replicated, and the results go to the key-value store.
 */
export function createMapReduceLayerRoles(
  config: MapReduceConfig,
  datanode_timeout_s: number,
): (address: Address) => UntypedNodeRole {
  const settings: MapReduceSettings = { ...mapReduceSettingsOf(config), keepsBlocks: true, placesTasks: false }
  const roles: Readonly<Record<Address, UntypedNodeRole>> = {
    [MAPREDUCE_CLIENT]: clientWithTimeout(settings, stackJobTimeout_s(config)),
    [MAPREDUCE_MASTER]: createJobtrackerOnMesos(settings),
    [NAMENODE]: namenodeRole({
      ...settings,
      patience: Math.ceil(datanode_timeout_s / config.heartbeat_s),
    }) as UntypedNodeRole,
  }
  const onMachine = storingWorker(settings)
  return (address) => roles[address] ?? onMachine
}

function clientWithTimeout(settings: MapReduceSettings, timeout_s: number): UntypedNodeRole {
  return wrapRoleAsLayer<MapReduceClientState & { patience?: TimerId }>(
    mapReduceClientRole(settings),
    (c, { input, runOriginal }, ctx) => {
      const wasIdle = c.phase === 'idle'
      const hasTimedOut = fieldsOf(input).kind === 'patience'
      if (hasTimedOut) ctx.note?.({ kind: 'jobWaitTimedOut', after_s: timeout_s })
      else runOriginal(ctx)
      if (wasIdle && c.phase !== 'idle')
        c.patience = ctx.setTimer({ kind: 'patience' }, secondsToMicroseconds(timeout_s), 'foreground')
      if (c.patience === undefined || (!hasTimedOut && c.phase !== 'done' && c.phase !== 'failed')) return
      ctx.cancelTimer(c.patience)
      delete c.patience
    },
  )
}

/**
 * Returns a worker that also sends its reduce output to the key-value store. It does so in the same step in which it
 * reports the task as done, so a crash cannot separate the two.
 */
function storingWorker(settings: MapReduceSettings): UntypedNodeRole {
  return wrapRoleAsLayer<MapReduceWorkerState>(mapReduceWorkerRole(settings), (w, { kind, runOriginal }, ctx) => {
    // Tell the store client that this machine is back. The machine's store replica is already running, because the
    // worker restarts last.
    if (kind === 'recover') ctx.handOver(QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS, { do: 'back' })
    const open = Object.keys(w.reduces).filter((id) => w.reduces[id]?.phase !== 'done')
    runOriginal(ctx)
    for (const id of open) {
      const attempt = w.reduces[id]
      if (attempt?.phase !== 'done') continue
      const pairs = parsePairs(attempt.output ?? '').map(([word, count]) => [decodeUtf8(word), String(count)] as const)
      ctx.handOver(QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS, { do: 'results', reduce: attempt.task, pairs })
      ctx.note?.({ kind: 'countsPassedToStore' })
    }
  })
}
