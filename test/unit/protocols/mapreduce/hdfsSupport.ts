import type { NamenodeState } from '../../../../src/protocols/hdfs/state.ts'
import { type Document, read } from '../../../support/scenarios.ts'

/** Racks r1{0,1} r2{2,3} r3{4,5}, as in Hadoop's TestReplicationPolicy. */
export const NAMES = ['d0', 'd1', 'd2', 'd3', 'd4', 'd5']
export const rackOf = (name: string) => `r${Math.floor(Number(name.slice(1)) / 2) + 1}`
export const WORKERS = NAMES.map((name) => ({ name, rack: rackOf(name) }))

/** Creates an HDFS scenario without a job. Blocks have 1 MB, and the network transfers 1 MB per second. */
export const hdfs = (actions: readonly Document[], config: Document = {}) =>
  read({
    schema: 'clusterscope/1',
    lab: 'mapreduce',
    title: 'HDFS',
    network: { latency_ms: 1 },
    config: { workers: WORKERS, block_bytes: 1e6, costs: { net_mb_s: 1 }, ...config },
    actions,
  })

export const write = (file: string, bytes = 1e6, client = 'client') => ({ do: 'write', client, file, bytes })
export const advanceSeconds = (seconds: number) => ({ do: 'advance', seconds })

/** Returns a namenode without files. The datanodes in `full` have no free space. */
export function namenode(full: readonly string[] = []): NamenodeState {
  const datanodes = NAMES.map((name) => {
    return [name, { rack: rackOf(name), alive: true, heard: 0, disk: full.includes(name) ? 0 : 100 }]
  })
  return {
    role: 'namenode',
    replication: 3,
    files: {},
    open: {},
    datanodes: Object.fromEntries(datanodes),
    tick: 0,
    ticking: true,
    nextBlock: 1,
    nextDatanode: 0,
  }
}
