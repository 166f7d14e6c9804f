import { type Address, nodeSegment, say, type TimerId } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import { client } from '../mapreduce/client.ts'
import type { MapReduceConfig } from '../mapreduce/config.ts'
import { namenode } from '../mapreduce/hdfs/namenode.ts'
import { pairsIn } from '../mapreduce/pairs.ts'
import { type Settings, settingsOf } from '../mapreduce/settings.ts'
import { CLIENT, type ClientState, MASTER, NAMENODE, type WorkerState } from '../mapreduce/state.ts'
import { toText } from '../mapreduce/text.ts'
import { worker } from '../mapreduce/worker.ts'
import { type AnyRole, around } from './handovers.ts'
import { jobtracker } from './jobtracker.ts'
import { QUORUM, STORE } from './names.ts'

/**
 * Returns how many seconds the client waits for its job before the scenario continues with the actions after `submit`.
 * The time is enough for the layers to recover from a failure, and for one machine to do all the work twice, assuming
 * that the pairs are twice the size of the input.
 */
export function jobPatience_s({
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
export function jobRoles(config: MapReduceConfig, datanode_timeout_s: number): (address: Address) => AnyRole {
  const settings: Settings = { ...settingsOf(config), keepsBlocks: true, placesTasks: false }
  const roles: Readonly<Record<Address, AnyRole>> = {
    [CLIENT]: waitingClient(settings, jobPatience_s(config)),
    [MASTER]: jobtracker(settings),
    [NAMENODE]: namenode({
      ...settings,
      patience: Math.ceil(datanode_timeout_s / config.heartbeat_s),
    }) as AnyRole,
  }
  const onMachine = storingWorker(settings)
  return (address) => roles[address] ?? onMachine
}

function waitingClient(settings: Settings, patience_s: number): AnyRole {
  return around<ClientState & { patience?: TimerId }>(client(settings), (c, { input, runOriginal }, ctx) => {
    const wasIdle = c.phase === 'idle'
    const isInVain = Object(input).kind === 'patience'
    if (isInVain)
      ctx.explain?.({
        says: say`The ${nodeSegment(ctx.self)} stops waiting, because the job has not finished after ${patience_s} s`,
      })
    else runOriginal(ctx)
    if (wasIdle && c.phase !== 'idle')
      c.patience = ctx.setTimer({ kind: 'patience' }, fromSeconds(patience_s), 'foreground')
    if (c.patience === undefined || (!isInVain && c.phase !== 'done' && c.phase !== 'failed')) return
    ctx.cancelTimer(c.patience)
    delete c.patience
  })
}

/**
 * Returns a worker that sends its results to the store in the same step in which it reports the reduce task as done, so
 * no crash can occur between the two.
 */
function storingWorker(settings: Settings): AnyRole {
  return around<WorkerState>(worker(settings), (w, { kind, runOriginal }, ctx) => {
    // The worker is the last node on a machine to restart, so the replica is already up.
    if (kind === 'recover') ctx.handOver(QUORUM, STORE, { do: 'back' })
    const open = Object.keys(w.reduces).filter((id) => w.reduces[id]?.phase !== 'done')
    runOriginal(ctx)
    for (const id of open) {
      const attempt = w.reduces[id]
      if (attempt?.phase !== 'done') continue
      const pairs = pairsIn(attempt.output ?? '').map(([word, count]) => [toText(word), String(count)] as const)
      ctx.handOver(QUORUM, STORE, { do: 'results', reduce: attempt.task, pairs })
      ctx.explain?.({ sends: say`passes its counts to the key-value store` })
    }
  })
}
