import { groups } from 'd3-array'
import type { Recording } from '../../../engine/record/recording.ts'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import {
  buildHdfsViewModel,
  type DatanodeViewModel,
  type HdfsBlockViewModel,
  type HdfsFileViewModel,
} from './hdfsViewModel.ts'

/**
 * Fixed drawing positions (slots) for all files and blocks that appear at any time in a run. With them, nothing in the
 * figure moves when a block appears or disappears.
 */
export interface ReservedBlockPositions {
  /**
   * Every file with all of its blocks. Each block's data comes from the step at which the block had the most replicas,
   * so that the layout reserves enough space.
   */
  readonly files: readonly HdfsFileViewModel[]
  /** The slot number of each block on each disk, by datanode. */
  readonly disks: ReadonlyMap<string, ReadonlyMap<BlockId, number>>
}

/**
 * Assigning fixed positions reads every node's state at every step. If steps × nodes exceeds this limit, that would
 * freeze the page, so the run gets no fixed positions.
 */
const MAX_NODE_STATES = 5000

/** Scans a whole run and assigns a slot to every block. Returns undefined if the run is too long. */
export function reserveBlockPositionsForRun(
  recording: Recording<MapReduceState>,
  config: MapReduceConfig,
): ReservedBlockPositions | undefined {
  const { length } = recording
  const stops = inclusiveIntegerRange(0, Math.ceil(recording.timelinePositionOf(length))).map((i) =>
    recording.stopAt(i),
  )
  if (stops.length * recording.addressesAt(length).length > MAX_NODE_STATES) return undefined
  const viewModels = stops.map((stop) => buildHdfsViewModel(recording.frame(stop), config))
  const files = groups(
    viewModels.flatMap((viewModel) => viewModel.files),
    ({ name }) => name,
  )
  const datanodes = groups(
    viewModels.flatMap((viewModel) => viewModel.datanodes),
    ({ name }) => name,
  )
  return {
    files: files.map(([name, snapshots]) => ({ name, isOpen: false, blocks: blocksAtPeakReplication(snapshots) })),
    disks: new Map(datanodes.map(([name, snapshots]) => [name, assignDiskSlots(snapshots)])),
  }
}

function blocksAtPeakReplication(snapshots: readonly HdfsFileViewModel[]): HdfsBlockViewModel[] {
  const found = new Map<BlockId, HdfsBlockViewModel>()
  for (const block of snapshots.flatMap(({ blocks }) => blocks))
    if (block.locations.length >= (found.get(block.id)?.locations.length ?? 0)) found.set(block.id, block)
  return [...found.values()]
}

/**
 * Assigns a slot number to each block that is ever on one disk. A block gets the lowest slot available. Two blocks may
 * share a slot only if they are never on the disk at the same time.
 */
function assignDiskSlots(snapshots: readonly DatanodeViewModel[]): Map<BlockId, number> {
  const disks = snapshots.map(({ blocks }) => blocks.map(({ id }) => id))
  const slots = new Map<BlockId, number>()
  for (const id of new Set(disks.flat())) {
    const taken = new Set(disks.flatMap((ids) => (ids.includes(id) ? ids.map((item) => slots.get(item)) : [])))
    let slot = 0
    while (taken.has(slot)) slot++
    slots.set(id, slot)
  }
  return slots
}
