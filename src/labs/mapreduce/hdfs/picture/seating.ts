import type { Recording } from '../../../../engine/record/recording.ts'
import type { MapReduceConfig } from '../../../../protocols/mapreduce/config.ts'
import type { BlockId } from '../../../../protocols/mapreduce/hdfs/state.ts'
import { type BlockPicture, type DatanodePicture, type FilePicture, hdfsPictureOf } from './picture.ts'

/** What needs a place at some time of a run. Who keeps these places free has nothing to move when it comes or goes. */
export interface Seating {
  /** Every file with every block, each as it is when it has the most copies. */
  readonly files: readonly FilePicture[]
  /** By datanode, the number of each block's place on its disk. */
  readonly disks: ReadonlyMap<string, ReadonlyMap<BlockId, number>>
}

/** To look through more stops times nodes than these would hold up the page. */
const MOST = 5000

/** Undefined where the run is too long. */
export function seatingOf(recording: Recording<unknown>, config: MapReduceConfig): Seating | undefined {
  const { length } = recording
  const stops = Array.from({ length: Math.ceil(recording.placeOf(length)) + 1 }, (_, i) => recording.stopAt(i))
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
    if (block.places.length >= (found.get(block.id)?.places.length ?? 0)) found.set(block.id, block)
  return [...found.values()]
}

/** Each block takes the first place that no block has which is ever on the disk together with it. */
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
