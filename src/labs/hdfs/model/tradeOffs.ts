import { pairs } from 'd3-array'
import type { Recording } from '../../../engine/record/recording.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import type { HdfsMessage } from '../../../protocols/hdfs/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { SceneInput } from '../../../scene/sceneInput.ts'
import type { FileStrip } from './fileStrips.ts'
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

type RunAtStep = Pick<SceneInput<MapReduceState>, 'frame' | 'recording'>

/** Returns the hops of the first block's pipeline up to the current step. */
export const listPipelineArrivals = ({ frame, recording }: RunAtStep) =>
  recording.steps.slice(0, frame.cursor).flatMap(({ kind, input, node, time_us, causedBy }) => {
    const message = input as HdfsMessage
    if (kind !== 'message' || message.kind !== 'write' || message.block !== 'blk_1') return []
    const sent_us = recording.step(causedBy ?? 0)?.time_us ?? 0
    return { node, route: message.route, time_us, sent_us }
  })

/** The comparison is fair only after a pipeline that has met no failure, because only the pipeline would pay for it. */
export function hasCompletePipeline(run: RunAtStep): boolean {
  const arrivals = listPipelineArrivals(run)
  const [first] = arrivals
  return first?.route.slice(1).join() === arrivals.map(({ node }) => node).join()
}

/** The usual rule of thumb for one block in the namenode's memory. */
const ROW_BYTES = 150
export const NAMENODE_MEMORY_gb = 1

/** Estimates the namenode's memory for a million files that each have `rows` blocks. */
export const estimateNamenodeMemory_gb = (rows: number) => (rows * ROW_BYTES * 1e6) / 1e9

/** Estimates the time that one datanode needs to send `bytes`. In a MapReduce job, all datanodes send at once. */
export const estimateReadTime_s = (bytes: number, net_mb_s: number) => bytes / 1e6 / net_mb_s

/** Lines up the blocks of a file on the datanodes that store their first replicas. */
export function stackBlocks({ pieces }: FileStrip, datanodes: HdfsStorageViewModel['datanodes']) {
  return datanodes.map(({ name, disk }) => {
    const own = pieces.flatMap(({ block, bytes }) =>
      block?.locations[0]?.datanode === name ? { ...block, bytes } : [],
    )
    const blocks = own.map(({ id, bytes }, i) => ({ id, bytes, offset: sumOfField(own.slice(0, i), 'bytes') }))
    return { name, disk, blocks, bytes: sumOfField(own, 'bytes') }
  })
}
