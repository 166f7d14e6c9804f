import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { splitTextIntoLines } from '../../../engine/input/lineEndings.ts'
import { byteRangeOfLinesInSplit, findLineStart, firstRecordOffset } from '../../../engine/input/recordReader.ts'
import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { contentsOfFileData } from '../../../protocols/hdfs/fileData.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import type {
  InputSplit,
  JobInputFile,
  MapReduceJob,
  MapReduceState,
  MapReduceWorkerState,
} from '../../../protocols/mapreduce/state.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { getOrCreate } from '../getOrCreate.ts'

/** The part of a file that one map task reads, and where it is currently stored. */
export interface InputSplitViewModel {
  readonly index: number
  readonly file: string
  readonly offset: number
  readonly length: number
  /** The live datanodes that store the block in which the split starts, in the order of their addresses. */
  readonly hosts: readonly string[]
  /** The datanodes that stored that block and are down now. */
  readonly lostHosts: readonly string[]
  /**
   * Set if this split lies inside a line that started in an earlier split. It is the index of that earlier split, whose
   * map task reads the whole line.
   */
  readonly lineOf: number | undefined
  /** The text that the map task reads, limited to what the figure can show. */
  readonly text: string
}

/** At most this many bytes of a split's text are decoded, because the figure never has space for more. */
const MAX_SHOWN_BYTES = 600

/** A split without the block locations that the namenode adds. */
export type InputSplitRange = Pick<InputSplit, 'file' | 'offset' | 'length'>

/**
 * Returns the splits that a job will create. Each file is divided into parts of `split_bytes`, which defaults to the
 * block size.
 */
export function planInputSplits(
  input: readonly JobInputFile[],
  config: Pick<MapReduceConfig, 'split_bytes' | 'block_bytes'>,
): InputSplitRange[] {
  const size = config.split_bytes ?? config.block_bytes
  return input.flatMap(({ name, data }) =>
    inputSplitRanges(data.length, size).map((range) => ({ file: name, ...range })),
  )
}

/** Returns the job's splits, or the planned splits before the job starts. */
export function buildSplitViewModels(
  world: World<MapReduceState>,
  input: readonly JobInputFile[],
  job: MapReduceJob | null,
  config: MapReduceConfig,
  withText: boolean,
): InputSplitViewModel[] {
  const ranges: readonly InputSplitRange[] =
    job !== null && job.maps.length > 0 ? job.maps.map((task) => task.split) : planInputSplits(input, config)
  const [hosts, lostHosts] = [hostsOfBlocks(world, true), hostsOfBlocks(world, false)]
  const dataOf = new Map(input.map(({ name, data }) => [name, data]))
  return ranges.map(({ file, offset, length }, index) => {
    const data = withText ? (dataOf.get(file) ?? '') : ''
    const block = fileBlockKey(file, Math.floor(offset / config.block_bytes))
    return {
      index,
      file,
      offset,
      length,
      hosts: hosts.get(block) ?? [],
      lostHosts: lostHosts.get(block) ?? [],
      lineOf: findReadingSplit(data, ranges, index),
      text: textOf(
        data,
        byteRangeOfLinesInSplit({ offset, length }, data),
        job?.chain !== undefined && job.chain.job > 1,
      ),
    }
  })
}

/** Returns a phrase such as "on w1, w2", or says that the split is lost or not stored yet. */
export function formatSplitLocation(split: Pick<InputSplitViewModel, 'hosts' | 'lostHosts'>): string {
  return split.hosts.length > 0 ? `on ${formatSplitHosts(split)}` : formatSplitHosts(split)
}

/** Formats the workers that store a split, for a table cell. */
export function formatSplitHosts({ hosts, lostHosts }: Pick<InputSplitViewModel, 'hosts' | 'lostHosts'>): string {
  if (hosts.length > 0) return hosts.join(', ')
  return lostHosts.length > 0 ? `lost: ${lostHosts.join(', ')}` : 'not stored'
}

/**
 * If this split has no line of its own, returns the index of the earlier split that reads its text. A split reads every
 * line that starts inside it, and also a line that starts exactly at its end (see `readRecordsOfSplit`).
 */
function findReadingSplit(data: string, ranges: readonly InputSplitRange[], index: number): number | undefined {
  const { file, offset, length } = ranges[index] as InputSplitRange
  if (offset === 0 || data === '') return undefined
  const next = firstRecordOffset(offset, data, offset)
  if (next <= offset + length && next < data.length) return undefined
  const begin = findLineStart(data, offset)
  const owner = ranges.findIndex((range) => range.file === file && begin <= range.offset + range.length)
  return owner < index ? owner : undefined
}

/** Returns a string key for block number `index` of a file. */
export function fileBlockKey(file: string, index: number): string {
  return `${file} ${index}`
}

/**
 * Returns the workers that store each block, keyed by `fileBlockKey`. `areUp` selects either the live or the crashed
 * workers.
 */
function hostsOfBlocks(world: World<MapReduceState>, areUp: boolean): Map<string, string[]> {
  const hosts = new Map<string, string[]>()
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role !== 'worker' || (world.status(address) === 'up') !== areUp) continue
    for (const { file, index } of Object.values(state.blocks)) {
      const known = getOrCreate(hosts, fileBlockKey(file, index), () => [])
      if (!known.includes(String(address))) known.push(String(address))
    }
  }
  return hosts
}

/**
 * Returns the text of a byte range, truncated to what the figure can show. If the cut falls inside a multi-byte
 * character, that character is included.
 *
 * @param isJobOutput whether a previous job wrote the text. Its lists are then rounded, as in that job's output box.
 */
function textOf(
  data: string,
  { offset, length }: Pick<InputSplitRange, 'offset' | 'length'>,
  isJobOutput: boolean,
): string {
  const end = nextCharacterStart(data, offset + Math.min(length, MAX_SHOWN_BYTES))
  const bytes = data.slice(offset, end)
  // A tab separates the key of a pair from its value. The figure shows a space instead.
  return splitTextIntoLines(bytes)
    .map((line) => {
      const listStart = isJobOutput ? line.indexOf('\t[') + 1 : 0
      return listStart === 0
        ? decodeUtf8(line)
        : `${decodeUtf8(line.slice(0, listStart))}${pairValueForDisplay(line.slice(listStart))}`
    })
    .join('\n')
    .replaceAll('\t', ' ')
}

/** Returns the first UTF-8 character boundary at or after `offset`, by skipping continuation bytes (10xxxxxx). */
function nextCharacterStart(data: string, offset: number): number {
  let at = offset
  while ((data.charCodeAt(at) & 0xc0) === 0x80) at++
  return at
}

/** Returns the content of a complete HDFS file, read from live datanodes. Undefined if a block has no live replica. */
export function readFromLiveReplicas(world: World<MapReduceState>, file: string): string | undefined {
  const namenode = world.state(NAMENODE)
  const blocks = namenode?.role === 'namenode' ? namenode.files[file] : undefined
  if (blocks === undefined) return undefined
  let content = ''
  for (const { id, replicas } of blocks) {
    const data = replicas
      .filter((replica) => world.status(replica) === 'up')
      .map((replica) => (world.state(replica) as MapReduceWorkerState).blocks[id]?.data)
      .find((found) => found !== undefined)
    if (data === undefined) return undefined
    content += contentsOfFileData(data)
  }
  return content
}
