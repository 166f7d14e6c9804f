import type { ByteString } from '../../../engine/input/utf8.ts'
import { createKeyComparator } from '../../../protocols/mapreduce/hadoop/keyComparator.ts'
import type { StreamingTask } from '../../../protocols/mapreduce/streaming/taskEnvironment.ts'
import { ByteBuffer } from './byteBuffer.ts'
import type { StreamingJobContext } from './jobContext.ts'
import { withSortedRunMerger } from './mergeRuns.ts'
import { createKeyValueLineSplitter, createPairLineAppender, type KeyValueBytesHandler } from './pairLines.ts'
import { type SortedRunLocation, SortedRunWriter } from './sortedRun.ts'
import { readMergedLines } from './streamingReduceTask.ts'
import { runTaskCommand } from './taskCommand.ts'

/**
 * Runs the combiner once on each partition of a map task's output, and returns the results as sorted runs, by reducer.
 * Real Hadoop may run the combiner several times, depending on the available memory.
 */
export async function runCombinerOnMapOutput(
  context: StreamingJobContext,
  task: StreamingTask,
  runs: ReadonlyMap<number, readonly SortedRunLocation[]>,
): Promise<Map<number, SortedRunLocation[]>> {
  const { counters } = context.report
  const combined = new Map<number, SortedRunLocation[]>()
  const writer = new SortedRunWriter(context.newTemporaryPath())
  try {
    for (const [reducer, runsOfReducer] of [...runs].sort(([a], [b]) => a - b)) {
      // Like Hadoop, split the combiner's lines into key and value with the reducer's separator, not the mapper's.
      const onLine = createKeyValueLineSplitter(
        context.job.combinerOutput ?? context.job.reduceOutput,
        writeCombinedPairs(context, writer),
      )
      await withSortedRunMerger(runsOfReducer, context, (merger) => {
        const input = readMergedLines(merger, ({ lines }) => {
          counters.COMBINE_INPUT_RECORDS += lines
        })
        return runTaskCommand(context, task, 'combiner', input, onLine)
      })
      combined.set(reducer, [writer.endRun()])
    }
    return combined
  } finally {
    writer.close()
  }
}

/**
 * Returns a handler that writes the combiner's output pairs. As in Hadoop, the pairs are not partitioned or sorted
 * again, even if the combiner changes a key.
 */
function writeCombinedPairs({ job, report }: StreamingJobContext, writer: SortedRunWriter): KeyValueBytesHandler {
  const { isByteOrder, sortKeyOf } = createKeyComparator(job.comparator)
  const block = new ByteBuffer(0)
  const appendLine = createPairLineAppender(block, job.reduceInputSeparator)
  let previousSortKey: ByteString = ''
  return (bytes, start, keyEnd, valueStart, end) => {
    report.counters.COMBINE_OUTPUT_RECORDS++
    report.countShuffledPair(keyEnd - start, end - valueStart)
    const sortKey = sortKeyOf(bytes.toString('latin1', start, keyEnd))
    if (sortKey < previousSortKey) report.warnOfUnsortedCombinerOutput()
    previousSortKey = sortKey
    block.length = 0
    if (!isByteOrder) block.appendByteString(sortKey)
    const lineStart = block.length
    appendLine(bytes, start, keyEnd, valueStart, end)
    writer.startBlock(block.bytes, 0, lineStart, lineStart + keyEnd - start)
    writer.addLine(block.bytes, lineStart, block.length, 1)
    writer.endBlock()
  }
}
