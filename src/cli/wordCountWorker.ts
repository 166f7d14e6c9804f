import { isUtf8 } from 'node:buffer'
import { parentPort } from 'node:worker_threads'
import {
  ChunkWordCounter,
  type ChunkWordCounts,
  type TextChunkResult,
  type WordCountOptions,
  type WordCountTask,
} from '../protocols/mapreduce/data/parallelWordCount.ts'

/** The message that asks a worker to count the words in one piece of the text. */
export interface WordCountWorkerTask extends WordCountTask {
  readonly how: WordCountOptions
}

const counter = new ChunkWordCounter()

parentPort?.on('message', ({ index, piece, spent, how }: WordCountWorkerTask) => {
  const table = counter.count(piece, how, spent)
  const isPlain = isUtf8(piece.bytes) && !piece.bytes.includes(0)
  const done: TextChunkResult<ChunkWordCounts> = { index, piece, table, isPlain }
  parentPort?.postMessage(done, [piece.bytes.buffer, table.records.buffer, table.letters.buffer])
})
