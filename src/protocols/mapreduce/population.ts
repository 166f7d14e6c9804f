import type { Address } from '../../engine/kernel/role.ts'
import { type MapReduceConfig, type Worker, workersOf } from './config.ts'
import type { NamenodeState } from './hdfs/state.ts'
import { inputFiles } from './input.ts'
import { mapOf } from './settings.ts'
import {
  CLIENT,
  type ClientState,
  MASTER,
  type MapReduceState,
  type MasterState,
  NAMENODE,
  type WorkerState,
} from './state.ts'

/**
 * Returns the initial cluster (H4): the client, the master, the namenode, and the workers, which are already
 * registered. HDFS is empty, and the client holds the input.
 */
export function population(
  config: MapReduceConfig,
  texts: Readonly<Record<string, string>> | undefined,
): [Address, MapReduceState][] {
  const workers = workersOf(config)
  return [
    [CLIENT, clientState(config, texts)],
    [MASTER, masterState(workers)],
    [NAMENODE, namenodeState(config, workers)],
    ...workers.map((worker): [Address, MapReduceState] => [worker.name, workerState(worker)]),
  ]
}

function clientState(config: MapReduceConfig, texts: Readonly<Record<string, string>> | undefined): ClientState {
  return {
    role: 'client',
    input: inputFiles(config, texts),
    map: mapOf(config),
    ...(config.job === 'wordcount' ? {} : { own: config.job }),
    phase: 'idle',
    written: 0,
    write: null,
    reads: {},
    run: 1,
    tries: 0,
    timer: null,
    why: null,
  }
}

function masterState(workers: readonly Worker[]): MasterState {
  return {
    role: 'master',
    workers: Object.fromEntries(
      workers.map(({ name, rack, slots }) => [
        name,
        { rack, slots, alive: true, epoch: 0, heard: 0, maps: [], reduces: [] },
      ]),
    ),
    job: null,
  }
}

function namenodeState({ replication, input }: MapReduceConfig, workers: readonly Worker[]): NamenodeState {
  return {
    role: 'namenode',
    replication,
    files: {},
    open: {},
    datanodes: Object.fromEntries(
      workers.map(({ name, rack, disk_mb }) => {
        const disk = disk_mb === undefined ? {} : { disk: disk_mb * 1e6 }
        return [name, { rack, alive: true, heard: 0, ...disk }]
      }),
    ),
    tick: 0,
    ticking: false,
    nextBlock: 1,
    nextDatanode: 0,
    ...(input === undefined ? { lacking: [] } : {}),
  }
}

function workerState({ rack, speed }: Worker): WorkerState {
  return {
    role: 'worker',
    rack,
    speed,
    slow: 1,
    epoch: 0,
    blocks: {},
    relays: {},
    maps: {},
    reduces: {},
    watchdog: null,
    registrations: 0,
  }
}
