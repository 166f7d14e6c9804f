import { type Address, nodeInSentence, say, type TimerId } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import { namenodeRole } from '../hdfs/namenode/namenode.ts'
import type { MapReduceConfig } from '../mapreduce/config.ts'
import { decodeUtf8 } from '../mapreduce/data/byteStrings.ts'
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
import { createStackJobtracker } from './jobtracker.ts'
import { type AnyRole, wrapRoleForStackLayer } from './layerRequests.ts'

/**
 * Returns how many seconds the client waits for its job before the scenario continues with the actions after `submit`.
 * The time is enough for the layers to recover from a failure, and for one machine to do all the work twice, assuming
 * that the pairs are twice the size of the input.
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
 * Creates the MapReduce and HDFS roles of the stack. Mesos places the tasks, lost blocks are re-replicated, and the
 * results go to the key-value store.
 */
export function createMapReduceLayerRoles(
  config: MapReduceConfig,
  datanode_timeout_s: number,
): (address: Address) => AnyRole {
  const settings: MapReduceSettings = { ...mapReduceSettingsOf(config), keepsBlocks: true, placesTasks: false }
  const roles: Readonly<Record<Address, AnyRole>> = {
    [MAPREDUCE_CLIENT]: clientWithTimeout(settings, stackJobTimeout_s(config)),
    [MAPREDUCE_MASTER]: createStackJobtracker(settings),
    [NAMENODE]: namenodeRole({
      ...settings,
      patience: Math.ceil(datanode_timeout_s / config.heartbeat_s),
    }) as AnyRole,
  }
  const onMachine = storingWorker(settings)
  return (address) => roles[address] ?? onMachine
}

function clientWithTimeout(settings: MapReduceSettings, timeout_s: number): AnyRole {
  return wrapRoleForStackLayer<MapReduceClientState & { patience?: TimerId }>(
    mapReduceClientRole(settings),
    (c, { input, runOriginal }, ctx) => {
      const wasIdle = c.phase === 'idle'
      const hasTimedOut = Object(input).kind === 'patience'
      if (hasTimedOut)
        ctx.explain?.({
          says: say`The ${nodeInSentence(ctx.self)} stops waiting, because the job has not finished after ${timeout_s} s`,
        })
      else runOriginal(ctx)
      if (wasIdle && c.phase !== 'idle')
        c.patience = ctx.setTimer({ kind: 'patience' }, fromSeconds(timeout_s), 'foreground')
      if (c.patience === undefined || (!hasTimedOut && c.phase !== 'done' && c.phase !== 'failed')) return
      ctx.cancelTimer(c.patience)
      delete c.patience
    },
  )
}

/**
 * Returns a worker that sends its results to the store in the same step in which it reports the reduce task as done, so
 * no crash can occur between the two.
 */
function storingWorker(settings: MapReduceSettings): AnyRole {
  return wrapRoleForStackLayer<MapReduceWorkerState>(mapReduceWorkerRole(settings), (w, { kind, runOriginal }, ctx) => {
    // The worker is the last node on a machine to restart, so the replica is already up.
    if (kind === 'recover') ctx.handOver(QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS, { do: 'back' })
    const open = Object.keys(w.reduces).filter((id) => w.reduces[id]?.phase !== 'done')
    runOriginal(ctx)
    for (const id of open) {
      const attempt = w.reduces[id]
      if (attempt?.phase !== 'done') continue
      const pairs = parsePairs(attempt.output ?? '').map(([word, count]) => [decodeUtf8(word), String(count)] as const)
      ctx.handOver(QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS, { do: 'results', reduce: attempt.task, pairs })
      ctx.explain?.({ sends: say`passes its counts to the key-value store` })
    }
  })
}
