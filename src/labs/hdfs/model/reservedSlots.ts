import { groups, max } from 'd3-array'
import type { Recording } from '../../../engine/record/recording.ts'
import {
  createMap,
  distinctItems,
  idsOfItems,
  inclusiveIntegerRange,
  namesOfItems,
} from '../../../engine/text/collections.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { listFileStrips } from './fileStrips.ts'
import { buildHdfsStorageViewModel, type DatanodeViewModel, type HdfsStorageViewModel } from './hdfsViewModel.ts'

/**
 * Fixed drawing positions (slots) for all files and blocks that appear at any time in a run. With them, nothing in the
 * figure moves when a block appears or disappears.
 */
export interface ReservedBlockPositions {
  readonly files: readonly string[]
  /** The blocks of all files, file by file. */
  readonly blocks: readonly BlockId[]
  readonly fileOfBlock: ReadonlyMap<BlockId | undefined, string>
  readonly maxBlocksPerFile: number
  readonly maxLocationsPerBlock: number
  readonly hasQueue: boolean
  /** The blocks that receive a record at some time. They are drawn with room for their records from the start. */
  readonly appendedBlocks: ReadonlySet<BlockId>
  /** The slot number of each block on each disk, by datanode. */
  readonly disks: ReadonlyMap<string, ReadonlyMap<BlockId, number>>
}

/**
 * Assigning fixed positions reads every node's state at every step. If steps × nodes exceeds this limit, that would
 * freeze the page, so the run gets no fixed positions.
 */
const MAX_NODE_STATES = 5000

/** With at most this many blocks, a block has the same slot on every disk, so that its replicas form a row. */
export const MAX_ALIGNED_BLOCKS = 3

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
  return reserveBlockPositions(stops.map((stop) => buildHdfsStorageViewModel(recording.frame(stop), config)))
}

/** Assigns a slot to every block that appears in one of the snapshots. */
export function reserveBlockPositions(snapshots: readonly HdfsStorageViewModel[]): ReservedBlockPositions {
  const strips = snapshots.flatMap(listFileStrips)
  const blocks = snapshots.flatMap((snapshot) => snapshot.blocks)
  const datanodes = snapshots.flatMap((snapshot) => snapshot.datanodes)
  const onDisks = distinctItems(datanodes.flatMap((datanode) => idsOfItems(datanode.blocks)))
  // On a disk of known size, a slot represents real space, so the blocks fill the first slots.
  const isAligned = onDisks.length <= MAX_ALIGNED_BLOCKS && datanodes.every(({ disk }) => disk === undefined)
  const aligned = isAligned ? createMap(onDisks, (_, slot) => slot) : undefined
  return {
    files: distinctItems(namesOfItems(strips)),
    blocks: distinctItems(groups(blocks, ({ file }) => file).flatMap(([, ofFile]) => idsOfItems(ofFile))),
    fileOfBlock: new Map(blocks.map(({ id, file }) => [id, file])),
    maxBlocksPerFile: max(strips, ({ pieces }) => pieces.length) ?? 0,
    maxLocationsPerBlock: max(blocks, ({ locations }) => locations.length) ?? 0,
    appendedBlocks: new Set(blocks.flatMap(({ id, parts }) => (parts ? id : []))),
    hasQueue: snapshots.some(({ lacking }) => lacking.length > 0),
    disks: new Map(groups(datanodes, ({ name }) => name).map(([name, all]) => [name, aligned ?? assignDiskSlots(all)])),
  }
}

/**
 * Assigns a slot number to each block that is ever on one disk. A block gets the lowest slot available. Two blocks may
 * share a slot only if they are never on the disk at the same time.
 */
function assignDiskSlots(snapshots: readonly DatanodeViewModel[]): Map<BlockId, number> {
  const disks = snapshots.map(({ blocks }) => idsOfItems(blocks))
  if (disks.length === 1) return new Map(disks[0]?.map((id, slot) => [id, slot]))
  const slots = new Map<BlockId, number>()
  for (const id of new Set(disks.flat())) {
    const taken = new Set(disks.flatMap((ids) => (ids.includes(id) ? ids.map((item) => slots.get(item)) : [])))
    let slot = 0
    while (taken.has(slot)) slot++
    slots.set(id, slot)
  }
  return slots
}
