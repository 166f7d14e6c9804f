import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { splitLines } from '../../../protocols/mapreduce/lineEndings.ts'
import { firstRecord, lineStart, rangeRead } from '../../../protocols/mapreduce/records.ts'
import { splitRanges } from '../../../protocols/mapreduce/splits.ts'
import type { InputFile, Job, MapReduceState, Split, WorkerState } from '../../../protocols/mapreduce/state.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { toText } from '../../../protocols/mapreduce/text.ts'

/** The part of a file that a map reads, wherever it is by now. */
export interface SplitPicture {
  readonly index: number
  readonly file: string
  readonly offset: number
  readonly length: number
  /** Datanodes that store the block in which it begins, in the order in which they come to mind: by name. */
  readonly hosts: readonly string[]
  /** Those that stored it and are down now. */
  readonly lostHosts: readonly string[]
  /** The split whose map reads its text, where that is all of one line that begins there. */
  readonly lineOf: number | undefined
  /** The text that its map reads, as far as a drawing could show it. */
  readonly text: string
}

/** More of a split's text than this fits no drawing, in bytes. */
const SHOWN_BYTES = 600

/** A split without what the namenode adds to it. */
export type Range = Pick<Split, 'file' | 'offset' | 'length'>

/** The splits that a job will make of its input: each file in parts of `split_bytes`, else of a block. */
export function plannedSplits(
  input: readonly InputFile[],
  config: Pick<MapReduceConfig, 'split_bytes' | 'block_bytes'>,
): Range[] {
  const size = config.split_bytes ?? config.block_bytes
  return input.flatMap(({ name, data }) => splitRanges(data.length, size).map((range) => ({ file: name, ...range })))
}

/** The splits of the job; before there is one, those that it will have. */
export function splitPictures(
  world: World<MapReduceState>,
  input: readonly InputFile[],
  job: Job | null,
  config: MapReduceConfig,
  withText: boolean,
): SplitPicture[] {
  const ranges: readonly Range[] =
    job !== null && job.maps.length > 0 ? job.maps.map((task) => task.split) : plannedSplits(input, config)
  const [hosts, lostHosts] = [hostsOfBlocks(world, true), hostsOfBlocks(world, false)]
  const dataOf = new Map(input.map(({ name, data }) => [name, data]))
  return ranges.map(({ file, offset, length }, index) => {
    const data = withText ? (dataOf.get(file) ?? '') : ''
    const block = blockName(file, Math.floor(offset / config.block_bytes))
    return {
      index,
      file,
      offset,
      length,
      hosts: hosts.get(block) ?? [],
      lostHosts: lostHosts.get(block) ?? [],
      lineOf: lineOf(data, ranges, index),
      text: textOf(data, rangeRead({ offset, length }, data)),
    }
  })
}

/** Where a split stands, in words: it may have been lost with those that stored it. */
export function whereText(split: Pick<SplitPicture, 'hosts' | 'lostHosts'>): string {
  return split.hosts.length > 0 ? `on ${formatHosts(split)}` : formatHosts(split)
}

/** The workers that store a split, as a table cell. */
export function formatHosts({ hosts, lostHosts }: Pick<SplitPicture, 'hosts' | 'lostHosts'>): string {
  if (hosts.length > 0) return hosts.join(', ')
  return lostHosts.length > 0 ? `lost: ${lostHosts.join(', ')}` : 'not stored'
}

/** A line is read with the split in which it begins, or at whose end: see `recordsIn`. */
function lineOf(data: string, ranges: readonly Range[], index: number): number | undefined {
  const { file, offset, length } = ranges[index] as Range
  if (offset === 0 || data === '') return undefined
  const next = firstRecord(offset, data, offset)
  if (next <= offset + length && next < data.length) return undefined
  const begin = lineStart(data, offset)
  const owner = ranges.findIndex((one) => one.file === file && begin <= one.offset + one.length)
  return owner < index ? owner : undefined
}

/** Which block of a file, as a key. */
export function blockName(file: string, index: number): string {
  return `${file} ${index}`
}

/** Which workers that are up, or that are down, store each block, by `blockName`. */
function hostsOfBlocks(world: World<MapReduceState>, areUp: boolean): Map<string, string[]> {
  const hosts = new Map<string, string[]>()
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role !== 'worker' || (world.status(address) === 'up') !== areUp) continue
    for (const { file, index } of Object.values(state.blocks)) {
      const name = blockName(file, index)
      const known = hosts.get(name)
      if (known === undefined) hosts.set(name, [String(address)])
      else if (!known.includes(String(address))) known.push(String(address))
    }
  }
  return hosts
}

/** The text of a part of a file, as far as it could be shown. Lines begin with a letter; the end may be within one. */
function textOf(data: string, { offset, length }: Pick<Range, 'offset' | 'length'>): string {
  const end = letterFrom(data, offset + Math.min(length, SHOWN_BYTES))
  // A tab parts the key of a pair from its value; on the drawing a space does.
  return splitLines(toText(data.slice(offset, end)))
    .join('\n')
    .replaceAll('\t', ' ')
}

/** Where the first letter begins that begins at `place` or later: after the bytes 10xxxxxx, which go on with one. */
function letterFrom(data: string, place: number): number {
  let at = place
  while ((data.charCodeAt(at) & 0xc0) === 0x80) at++
  return at
}

/** The content of a complete file in HDFS, from live datanodes; undefined where a block has none. */
export function contentOf(world: World<MapReduceState>, file: string): string | undefined {
  const namenode = world.state(NAMENODE)
  const blocks = namenode?.role === 'namenode' ? namenode.files[file] : undefined
  if (blocks === undefined) return undefined
  let content = ''
  for (const { id, replicas } of blocks) {
    const data = replicas
      .filter((replica) => world.status(replica) === 'up')
      .map((replica) => (world.state(replica) as WorkerState).blocks[id]?.data)
      .find((found) => found !== undefined)
    if (data === undefined) return undefined
    content += data
  }
  return content
}
