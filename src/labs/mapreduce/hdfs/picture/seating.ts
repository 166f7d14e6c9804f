import type { Recording } from '../../../../engine/record/recording.ts'
import type { MapReduceConfig } from '../../../../protocols/mapreduce/config.ts'
import type { BlockId } from '../../../../protocols/mapreduce/hdfs/state.ts'
import { type BlockPicture, type DatanodePicture, type FilePicture, hdfsPictureOf } from './picture.ts'

/**
 * All files and blocks that appear at any time in a run. A layout that reserves these slots does not have to move
 * anything when a block appears or disappears.
 */
export interface Seating {
  /** Every file with every block. Each block is taken from the moment when it has the most replicas. */
  readonly files: readonly FilePicture[]
  /** The slot number of each block on each disk, by datanode. */
  readonly disks: ReadonlyMap<string, ReadonlyMap<BlockId, number>>
}

/** The limit for the number of frames times the number of nodes. Scanning more would block the page. */
const MOST = 5000

/** Scans a whole run and assigns a slot to every block. Returns undefined if the run is too long. */
export function seatingOf(recording: Recording<unknown>, config: MapReduceConfig): Seating | undefined {
  const { length } = recording
  const stops = Array.from({ length: Math.ceil(recording.timelinePositionOf(length)) + 1 }, (_, i) =>
    recording.stopAt(i),
  )
  if (stops.length * recording.addressesAt(length).length > MOST) return undefined
  const pictures = stops.map((stop) => hdfsPictureOf(recording.frame(stop), config))
  const files = byName(pictures.flatMap((picture) => picture.files))
  const datanodes = byName(pictures.flatMap(({ racks }) => racks.flatMap((rack) => rack.datanodes)))
  return {
    files: files.map(([name, times]) => ({ name, isOpen: false, blocks: fullest(times) })),
    disks: new Map(datanodes.map(([name, times]) => [name, seatsOn(times)])),
  }
}

function byName<T extends { readonly name: string }>(all: readonly T[]): [string, T[]][] {
  const names = new Set(all.map(({ name }) => name))
  return [...names].map((name) => [name, all.filter((one) => one.name === name)])
}

function fullest(times: readonly FilePicture[]): BlockPicture[] {
  const found = new Map<BlockId, BlockPicture>()
  for (const block of times.flatMap(({ blocks }) => blocks))
    if (block.locations.length >= (found.get(block.id)?.locations.length ?? 0)) found.set(block.id, block)
  return [...found.values()]
}

/** Gives each block the first slot that is not taken by any block that is ever on the disk at the same time. */
function seatsOn(times: readonly DatanodePicture[]): Map<BlockId, number> {
  const disks = times.map(({ blocks }) => blocks.map(({ id }) => id))
  const seats = new Map<BlockId, number>()
  for (const id of new Set(disks.flat())) {
    const taken = new Set(disks.flatMap((ids) => (ids.includes(id) ? ids.map((one) => seats.get(one)) : [])))
    let seat = 0
    while (taken.has(seat)) seat++
    seats.set(id, seat)
  }
  return seats
}
