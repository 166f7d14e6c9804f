import { sum } from 'd3-array'
import { countInputSplits, inputSplitRanges } from '../../engine/input/inputSplits.ts'
import { splitTextIntoLines } from '../../engine/input/lineEndings.ts'
import { byteRangeOfLinesInSplit } from '../../engine/input/recordReader.ts'
import type { ByteString } from '../../engine/input/utf8.ts'
import { maxOverItems, namesOfItems } from '../../engine/text/collections.ts'
import { sumOfField } from '../../protocols/collections.ts'
import type { MapReduceScenario } from '../../protocols/mapreduce/config.ts'
import { MAPREDUCE_LIMITS, type MapReduceConfig, workerConfigsOf } from '../../protocols/mapreduce/config.ts'
import { jobInputFiles } from '../../protocols/mapreduce/data/inputFiles.ts'

/** Returns the contents of a job's input files. */
export const contentsOfJobInputFiles = ({
  config,
  files,
}: {
  config: Pick<MapReduceConfig, 'input'>
  files?: MapReduceScenario['files']
}): ByteString[] => jobInputFiles(config, files).map(({ data }) => data)

export const totalBytesOfFiles = (files: readonly ByteString[]): number => sumOfField(files, 'length')

/** Returns the total number of splits that the files are divided into. */
export function countSplitsOfFiles(files: readonly ByteString[], splitBytes: number): number {
  return sum(files, ({ length }) => countInputSplits(length, splitBytes))
}

/**
 * Returns a split size that gives exactly `maps` map tasks, each with at least one line of text. Some counts cannot be
 * reached with any split size. The nearest reachable count above or below is then used, depending on `otherwise`.
 * Returns undefined if there is none.
 */
export function findSplitSizeForMapCount(
  files: readonly ByteString[],
  maps: number,
  otherwise: 'more' | 'fewer',
): number | undefined {
  const bytes = totalBytesOfFiles(files)
  const lines = sum(files, (data) => splitTextIntoLines(data).length)
  const maxSplits = Math.min(MAPREDUCE_LIMITS.splits, lines)
  const [first, step] = otherwise === 'more' ? [maps, 1] : [Math.min(maps, maxSplits), -1]
  for (let count = first; count >= files.length && count <= maxSplits; count += step) {
    const size = [Math.ceil(bytes / count) || 1, smallestSplitSize(files, count)].find(
      (size) => countSplitsOfFiles(files, size) === count && files.every((data) => hasLineInEverySplit(data, size)),
    )
    if (size !== undefined) return size
  }
  return undefined
}

/** Returns the smallest split size that gives at most `count` splits. */
function smallestSplitSize(files: readonly ByteString[], count: number): number {
  let [low, high] = [0, maxOverItems(files, ({ length }) => length, 1)]
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if (countSplitsOfFiles(files, middle) > count) low = middle
    else high = middle
  }
  return high
}

/** Whether every map task of the file gets at least one line. Always true for a file with a single split. */
function hasLineInEverySplit(data: ByteString, splitBytes: number): boolean {
  const splits = inputSplitRanges(data.length, splitBytes)
  return splits.length === 1 || splits.every((split) => byteRangeOfLinesInSplit(split, data).length > 0)
}

/** Returns the split size of a scenario, which defaults to the block size. */
export function configuredSplitBytes(config: MapReduceConfig): number {
  return config.split_bytes ?? config.block_bytes
}

/**
 * Returns the configuration with `count` workers. Removes workers from the end, or adds workers that are modeled on the
 * last worker.
 */
export function withWorkerCount(config: MapReduceConfig, count: number): MapReduceConfig {
  if (typeof config.workers === 'number') return { ...config, workers: count }
  const workers = config.workers.slice(0, count)
  const names = new Set(namesOfItems(workers))
  const model = workers.at(-1) ?? { rack: 'rack1', slots: 2, speed: 1 }
  for (let i = 1; workers.length < count; i++) {
    const name = `w${i}`
    if (!names.has(name)) workers.push({ ...model, name, speed: 1 })
  }
  return { ...config, workers }
}

/** Returns the smallest number of workers that still includes every worker named in the scenario's actions. */
export function minWorkerCountForActions({ config, actions }: MapReduceScenario): number {
  const names = namesOfItems(workerConfigsOf(config))
  const named = actions.flatMap((action) => ('client' in action ? action.client : action.node))
  return maxOverItems(named, (name) => names.indexOf(String(name)) + 1, 1)
}
