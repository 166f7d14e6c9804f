import { pairs, sum } from 'd3-array'
import type { Recording } from '../../../engine/record/recording.ts'
import { findByName } from '../../../engine/text/collections.ts'
import type { HdfsMessage } from '../../../protocols/hdfs/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { HdfsStorageViewModel } from './hdfsViewModel.ts'

/** Returns the datanode and the rack of each replica of the first block in pipeline order, and the hops between two racks. */
export function summarizeFirstBlockPlacement(
  { blocks, datanodes }: HdfsStorageViewModel,
  { steps }: Recording<MapReduceState>,
) {
  const allocation = steps
    .map(({ input }) => input as HdfsMessage | undefined)
    .find((input) => input?.kind === 'allocated')
  const pipeline = blocks.length > 0 ? (allocation?.pipeline ?? []) : []
  const racks = pipeline.flatMap((name) => findByName(datanodes, name)?.rack ?? [])
  return { pipeline, racks, crossings: pairs(racks).filter(([from, to]) => from !== to).length }
}

/** The usual rule of thumb for one block in the namenode's memory. */
const ROW_BYTES = 150
export const NAMENODE_MEMORY_gb = 1

/** Estimates the namenode's memory for a million files that each have `rows` blocks. */
export const estimateNamenodeMemory_gb = (rows: number) => (rows * ROW_BYTES * 1e6) / 1e9

/**
 * Estimates a read in which all datanodes send at the same time, as they do for a MapReduce job. Each datanode sends
 * the blocks whose first replica it stores, one after the other.
 */
export function estimateParallelRead({ blocks, datanodes }: HdfsStorageViewModel, net_mb_s: number) {
  const secondsOf = (own: typeof blocks) => sum(own, ({ bytes }) => bytes) / 1e6 / net_mb_s
  const lanes = datanodes.map(({ name }) => {
    const own = blocks.filter(({ locations }) => locations[0]?.datanode === name)
    const reads = own.map(({ id }, i) => ({
      id,
      from_s: secondsOf(own.slice(0, i)),
      to_s: secondsOf(own.slice(0, i + 1)),
    }))
    return { name, reads }
  })
  return { lanes, total_s: Math.max(...lanes.map(({ reads }) => reads.at(-1)?.to_s ?? 0)), serial_s: secondsOf(blocks) }
}
