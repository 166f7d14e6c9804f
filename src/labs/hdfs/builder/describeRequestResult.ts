import { isNodeUp, type UserOperation } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { HdfsFrame } from '../../../narration/hdfs/story/hdfsRun.ts'
import { say, wrongValueInSentence } from '../../../narration/sentence.ts'
import { hdfsWriteResultOf } from '../../../protocols/hdfs/checks/writeOutcomes.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceOperation } from '../../../protocols/mapreduce/messages.ts'

export interface RequestResult {
  readonly sentence: Sentence
  readonly isFailure: boolean
  /** The file that a successful write has stored. */
  readonly storedFile?: string
}

const REQUEST_NAMES = { write: 'write of', read: 'read of', append: 'append to', delete: 'deletion of' } as const

/** Says how a read, write, append or deletion has ended by the time of the frame. */
export function describeRequestResult(operation: UserOperation, frame: HdfsFrame): RequestResult | undefined {
  const request = operation.description as MapReduceOperation
  if (!('file' in request)) return undefined
  const { file } = request
  const success = (sentence: Sentence) => ({ sentence, isFailure: false })
  const failure = (sentence: Sentence) => ({ sentence, isFailure: true })
  const { why, bytes = 0 } = (operation.result ?? {}) as { why?: string; bytes?: number }
  const name = `The ${REQUEST_NAMES[request.do]} ${file}`
  if (request.do === 'write') {
    const { outcome, stored_bytes } = hdfsWriteResultOf(operation, mapReduceClusterOf(frame).namenode)
    const blockCount = Math.ceil(stored_bytes / (frame.config as MapReduceConfig).block_bytes)
    if (outcome === 'written')
      return { ...success(say`HDFS stored ${file} in ${formatCount(blockCount, 'block')}.`), storedFile: file }
    if (outcome === 'recovered')
      return failure(
        say`The lease on ${file} ${wrongValueInSentence('expired')}, and the namenode closed the file with ${formatCount(blockCount, 'block')}.`,
      )
  }
  if (why !== undefined) return failure(say`${name} ${wrongValueInSentence('failed')}: ${why}.`)
  if (operation.returned_us === undefined)
    return isNodeUp(frame, operation.node)
      ? undefined
      : failure(say`${name} ${wrongValueInSentence('was interrupted')}.`)
  if (request.do === 'read') return success(say`${name} returned ${formatFileSize(bytes)}.`)
  return success(request.do === 'append' ? say`HDFS appended a record to ${file}.` : say`The namenode deleted ${file}.`)
}
