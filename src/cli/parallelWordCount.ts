import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import {
  buffersToTransferWithTask,
  type ChunkWordCounts,
  countWordsInChunks,
  createSameThreadWordCounter,
  TEXT_CHUNK_BYTES,
  type TextChunkResult,
  type TextSource,
  WebWorkerRequestQueue,
  type WordCountOptions,
  type WordCountTask,
} from '../protocols/mapreduce/data/parallelWordCount.ts'
import type { WordCountTable } from '../protocols/mapreduce/data/wordCountTable.ts'
import type { WordCountWorkerTask } from './wordCountWorker.ts'

/** More counting threads would not help, because the single thread that reads the file cannot keep them busy. */
const MAX_THREADS = 8

/** Counts words on all cores. Returns undefined if the text is not valid UTF-8. */
export async function countWordsInParallel(
  source: TextSource,
  settings: WordCountOptions,
  progress: (share: number) => void,
): Promise<WordCountTable | undefined> {
  if (source.size <= TEXT_CHUNK_BYTES)
    return countWordsInChunks({ ...source, isText: true }, [createSameThreadWordCounter(settings)])
  const workers = Array.from({ length: Math.min(MAX_THREADS, availableParallelism()) }, newWorker)
  try {
    return await countWordsInChunks(
      source,
      workers.map((worker) => connectWorker(worker, settings)),
      progress,
    )
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()))
  }
}

function connectWorker(worker: Worker, settings: WordCountOptions) {
  const thread = new WebWorkerRequestQueue<WordCountTask, TextChunkResult<ChunkWordCounts>>((task) => {
    const message: WordCountWorkerTask = { ...task, how: settings }
    worker.postMessage(message, buffersToTransferWithTask(task))
  })
  worker.on('message', thread.onReply)
  worker.on('error', thread.onError)
  return thread.request
}

/** The package contains the worker as a bundle of JavaScript. */
function newWorker(): Worker {
  const file = import.meta.url.endsWith('.ts') ? 'wordCountWorker.ts' : 'countThread.js'
  return new Worker(new URL(file, import.meta.url))
}
