import { createArray } from '../../../../../engine/text/collections.ts'
import {
  buffersToTransferWithTask,
  type ChunkWordCounts,
  countWordsInChunks,
  type TextChunkResult,
  type TextChunkTask,
  WebWorkerRequestQueue,
  type WordCountTask,
} from '../../../../../protocols/mapreduce/data/parallelWordCount.ts'
import { listenToWorker } from '../../../../../store/worker/runWorkerTask.ts'
import type { TextPreparedForCounting } from './openText.ts'
import type { WordCountWorkerRequest } from './wordCountWorker.ts'
import { type ChunkSearchResult, searchTextForWord, type WordSearchQuery, type WordSearchResult } from './wordSearch.ts'
import {
  addRanksToWordCounts,
  type NormalizedWord,
  type WordCountsByMatchingMode,
  type WordMatchingMode,
} from './wordTables.ts'

/** The maximum number of web workers. Reading the file is the bottleneck beyond this, so more workers would be idle. */
const MAX_WORKERS = 8

/** The web workers that process one text while its page is open. */
export class WordCountWorkerPool {
  readonly #text: TextPreparedForCounting
  readonly #workers: readonly Worker[]
  readonly #channels: readonly WebWorkerRequestQueue<WordCountWorkerRequest, unknown>[]
  #searchId = 0
  /**
   * The total number of words in the text, for each matching mode. The first search computes this total independently
   * of the table of word counts, so that the page can verify the table.
   */
  readonly #wordTotals = new Map<WordMatchingMode, number>()

  constructor(text: TextPreparedForCounting) {
    this.#text = text
    const count = Math.min(MAX_WORKERS, navigator.hardwareConcurrency, Math.ceil(text.source.size / 1e6))
    this.#workers = createArray(
      Math.max(1, count),
      () => new Worker(new URL('./wordCountWorker.ts', import.meta.url), { type: 'module' }),
    )
    this.#channels = this.#workers.map((worker) => {
      const thread = new WebWorkerRequestQueue<WordCountWorkerRequest, unknown>((task) =>
        worker.postMessage(task, 'piece' in task ? buffersToTransferWithTask(task) : []),
      )
      listenToWorker(
        worker,
        (reply) => thread.onReply(reply),
        (message) =>
          thread.onError(new Error(message || 'The word counter could not be loaded. Check your connection.')),
      )
      return thread
    })
  }

  /** Counts all words. Returns undefined if the text turns out not to be UTF-8. */
  async count(progress: (share: number) => void): Promise<WordCountsByMatchingMode | undefined> {
    const { source } = this.#text
    const how = { splitBytes: Math.max(1, source.size), splits: 1 }
    const threads = this.#channels.map(
      (thread) => (task: WordCountTask) =>
        thread.request({ ...task, how }) as Promise<TextChunkResult<ChunkWordCounts>>,
    )
    const standing = (await countWordsInChunks(source, threads, progress))?.top(Number.POSITIVE_INFINITY)
    if (standing === undefined) return undefined
    const plain = (await this.#channels[0]?.request({ standing })) as NormalizedWord[]
    return { asTheyStand: addRanksToWordCounts(standing), plain }
  }

  /** Searches the text for a word. Returns undefined if a newer search has started in the meantime. */
  async find(
    word: string,
    mode: WordMatchingMode,
    progress: (share: number) => void,
  ): Promise<WordSearchResult | undefined> {
    const { source, splits } = this.#text
    const known = this.#wordTotals.get(mode)
    const searchId = ++this.#searchId
    const wanted: WordSearchQuery = {
      word,
      mode,
      borders: splits.map(({ border }) => border),
      size: source.size,
      countsAll: known === undefined,
    }
    const threads = this.#channels.map(
      (thread) => (task: TextChunkTask) =>
        thread.request({ ...task, wanted }) as Promise<TextChunkResult<ChunkSearchResult>>,
    )
    const found = await searchTextForWord(source, threads, splits.length, (share) => {
      if (searchId === this.#searchId) progress(share)
      return searchId === this.#searchId
    })
    if (found === undefined) return undefined
    const words = known ?? found.words
    this.#wordTotals.set(mode, words)
    return { ...found, words }
  }

  end(): void {
    this.#searchId++
    for (const worker of this.#workers) worker.terminate()
  }
}
