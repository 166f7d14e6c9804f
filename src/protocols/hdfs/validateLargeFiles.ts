import { createExpectedGotError, type ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import { formatBinarySize } from '../../engine/text/binarySize.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { sumOfField, sumOverItems } from '../collections.ts'
import { MAPREDUCE_LIMITS, type MapReduceConfig, workerConfigsOf } from '../mapreduce/config.ts'
import { jobInputFiles } from '../mapreduce/data/inputFiles.ts'
import { MAX_SIMULATED_FILE_CONTENT_BYTES } from './fileData.ts'
import { LARGE_FILE_LIMITS } from './largeFileLimits.ts'

type Action = Readonly<Record<string, unknown>> | null

const numberOrZero = (value: unknown): number => (typeof value === 'number' ? value : 0)

/** Whether an action, which may not be valid, writes a file that has a size but no contents. */
export const isLargeFileWrite = (action: Action): boolean =>
  action?.do === 'write' && numberOrZero(action.bytes) > MAX_SIMULATED_FILE_CONTENT_BYTES

export const WHY_JOB_CANNOT_READ_LARGE_FILE = `a file of more than ${MAX_SIMULATED_FILE_CONTENT_BYTES} bytes has no contents that a job could read`

/** Checks that the large files can be simulated in reasonable time, and that no job reads a large file. */
export function validateLargeFiles(config: MapReduceConfig, actions: readonly Action[]): ValidationError[] {
  // Writes above the size limit are skipped here, because the schema already reports them.
  const writes = actions.flatMap((action, index) => {
    const bytes = numberOrZero(action?.bytes)
    return isLargeFileWrite(action) && bytes <= LARGE_FILE_LIMITS.bytes ? [{ index, file: action?.file, bytes }] : []
  })
  if (writes.length === 0) return []
  const jobErrors = writes
    .filter(({ file }) => jobInputFiles(config).some(({ name }) => name === file))
    .map(({ index, bytes }) =>
      createExpectedGotError(
        ['actions', index, 'bytes'],
        `at most ${MAX_SIMULATED_FILE_CONTENT_BYTES} bytes for the job’s input (${WHY_JOB_CANNOT_READ_LARGE_FILE})`,
        bytes,
      ),
    )
  const blocks = sumOverItems(writes, ({ bytes }) => Math.ceil(bytes / config.block_bytes))
  if (blocks > LARGE_FILE_LIMITS.blocks) {
    const expected = `at most ${LARGE_FILE_LIMITS.blocks} written blocks in total (use larger blocks or smaller files)`
    return [...jobErrors, createExpectedGotError('config.block_bytes', expected, blocks)]
  }
  const bytesReadBy = (action: Action) => {
    const sizes = writes.map(({ file, bytes }) => (action?.do === 'read' && file === action.file ? bytes : 0))
    return Math.min(numberOrZero(action?.length), Math.max(...sizes))
  }
  const transferred = sumOfField(writes, 'bytes') + sumOverItems(actions, bytesReadBy)
  const transfer_s = transferred / 1e6 / config.costs.net_mb_s
  const heartbeats = Math.round((transfer_s / config.heartbeat_s) * workerConfigsOf(config).length)
  if (heartbeats <= MAPREDUCE_LIMITS.heartbeats) return jobErrors
  const expected = `at most ${MAPREDUCE_LIMITS.heartbeats} heartbeats while ${formatBinarySize(transferred)} are transferred (increase heartbeat_s or costs.net_mb_s)`
  return [...jobErrors, createExpectedGotError('config.heartbeat_s', expected, heartbeats)]
}

/** Returns an error message if these writes create more blocks than the page can simulate, and otherwise undefined. */
export function errorIfTooManyBlocksForBrowser(actions: readonly Action[], blockBytes: number): string | undefined {
  const sizes = actions.filter(isLargeFileWrite).map((action) => numberOrZero(action?.bytes))
  const blocks = sumOverItems(sizes, (bytes) => Math.ceil(bytes / blockBytes))
  if (blocks <= LARGE_FILE_LIMITS.blocksOnPage) return undefined
  const [found, limit] = [blocks, LARGE_FILE_LIMITS.blocksOnPage].map(formatWithSeparators)
  return `The run would write ${found} blocks, but the page can show at most ${limit}. Use larger blocks, the HDFS problem with your own values, or the command-line tool.`
}
