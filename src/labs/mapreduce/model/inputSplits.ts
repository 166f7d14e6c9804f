import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { isLineEnding, splitTextIntoLines } from '../../../engine/input/lineEndings.ts'
import { byteRangeOfLinesInSplit, findLineStart, firstRecordOffset } from '../../../engine/input/recordReader.ts'
import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { mapReduceSettingsOf } from '../../../protocols/mapreduce/settings.ts'
import type { InputSplit, JobInputFile, MapReduceJob, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { chainPositionOfDisplayedJob } from './displayedJob.ts'

/** The part of a file that one map task reads, and where it is currently stored. */
export interface InputSplitViewModel extends InputSplitRange {
  readonly index: number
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
  /** If the split starts inside a line, the part of that line in the split. The map task skips it. */
  readonly skipped: string
  /**
   * Set if the split ends inside the last line of `text`. From index `at`, the text comes from the next `splits` splits.
   */
  readonly borrowed: { readonly at: number; readonly splits: number } | undefined
}

/** At most this many bytes of a split's text are decoded, because the figure never has space for more. */
const MAX_SHOWN_BYTES = 600

/** A split without the block locations that the namenode adds. */
type InputSplitRange = Pick<InputSplit, 'file' | 'offset' | 'length'>

/**
 * Returns the splits that a job will create. Each file is divided into parts of `split_bytes`, which defaults to the
 * block size. `job` is the position in a chain.
 */
export function planInputSplits(input: readonly JobInputFile[], config: MapReduceConfig, job = 1): InputSplitRange[] {
  const { splitBytes } = mapReduceSettingsOf(config, undefined, job)
  return input.flatMap(({ name, data }) =>
    inputSplitRanges(data.length, splitBytes).map((range) => ({ file: name, ...range })),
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
    job !== null && job.maps.length > 0
      ? job.maps.map((task) => task.split)
      : planInputSplits(input, config, chainPositionOfDisplayedJob(world))
  const workersByBlock = findWorkersOfBlocks(world)
  const dataOf = new Map(input.map(({ name, data }) => [name, data]))
  return ranges.map(({ file, offset, length }, index) => {
    const data = withText ? (dataOf.get(file) ?? '') : ''
    const workers = [...(workersByBlock.get(fileBlockKey(file, Math.floor(offset / config.block_bytes))) ?? [])]
    const isUp = (worker: string) => isNodeUp(world, worker)
    return {
      index,
      file,
      offset,
      length,
      hosts: workers.filter(isUp),
      lostHosts: workers.filter((worker) => !isUp(worker)),
      lineOf: findReadingSplit(data, ranges, index),
      ...textsOfSplit(data, { offset, length }, chainPositionOfDisplayedJob(world) > 1),
    }
  })
}

/** Returns the text that a map task reads, and how it differs from the bytes of the split. */
export function textsOfSplit(
  data: string,
  { offset, length }: Pick<InputSplitRange, 'offset' | 'length'>,
  isJobOutput: boolean,
): Pick<InputSplitViewModel, 'text' | 'skipped' | 'borrowed'> {
  const isInsideLine = (at: number) =>
    at > 0 && at < data.length && !isLineEnding(data.charCodeAt(at - 1)) && !isLineEnding(data.charCodeAt(at))
  const textBetween = (from: number, to: number) => textOf(data, { offset: from, length: to - from }, isJobOutput)
  const lines = byteRangeOfLinesInSplit({ offset, length }, data)
  const [end, linesEnd] = [offset + length, lines.offset + lines.length]
  const showsEnd = lines.length > 0 && end - lines.offset < MAX_SHOWN_BYTES && isInsideLine(end)
  return {
    text: textBetween(lines.offset, linesEnd),
    skipped: isInsideLine(offset) ? textBetween(endOfCharacter(data, offset), lines.offset).trim() : '',
    borrowed: showsEnd
      ? { at: textBetween(lines.offset, end).length, splits: Math.ceil((linesEnd - end) / length) }
      : undefined,
  }
}

/** Moves an offset past UTF-8 continuation bytes (10xxxxxx), so that it does not divide a character. */
function endOfCharacter(data: string, offset: number): number {
  let end = offset
  while ((data.charCodeAt(end) & 0xc0) === 0x80) end++
  return end
}

/** Returns a phrase such as "on w1, w2", or says that the split is lost or not stored yet. */
export function formatSplitLocation(split: InputSplitViewModel): string {
  return split.hosts.length > 0 ? `on ${formatSplitHosts(split)}` : formatSplitHosts(split)
}

/** Formats the workers that store a split, for a table cell. */
export function formatSplitHosts({ hosts, lostHosts }: InputSplitViewModel): string {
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

/** Returns the workers that have each block on their disks, keyed by `fileBlockKey`. */
function findWorkersOfBlocks(world: World<MapReduceState>): Map<string, Set<string>> {
  const workers = new Map<string, Set<string>>()
  for (const { name, state } of mapReduceClusterOf(world).workers) {
    for (const { file, index } of Object.values(state.blocks))
      getOrCompute(workers, fileBlockKey(file, index), () => new Set()).add(name)
  }
  return workers
}

/**
 * Returns the text of a byte range, truncated to what the figure can show.
 *
 * @param isJobOutput whether a previous job wrote the text. Numbers in its list values are then rounded, as in that
 *   job's output box.
 */
function textOf(
  data: string,
  { offset, length }: Pick<InputSplitRange, 'offset' | 'length'>,
  isJobOutput: boolean,
): string {
  const end = length > 0 ? endOfCharacter(data, offset + Math.min(length, MAX_SHOWN_BYTES)) : offset
  // A tab separates the key of a pair from its value. The figure shows a space instead.
  return splitTextIntoLines(data.slice(offset, end))
    .map((line) => {
      const listStart = isJobOutput ? line.indexOf('\t[') + 1 : 0
      return listStart === 0
        ? decodeUtf8(line)
        : `${decodeUtf8(line.slice(0, listStart))}${pairValueForDisplay(line.slice(listStart))}`
    })
    .join('\n')
    .replaceAll('\t', ' ')
}
