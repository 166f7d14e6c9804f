import {
  type ChunkResult,
  type ChunkTask,
  type ChunkWordCounts,
  countWordsInChunks,
  transferablesOfCountTask,
  type WordCountTask,
  WorkerRequestQueue,
} from '../../../protocols/mapreduce/countPieces.ts'
import type { PageTask } from './countThread.ts'
import { type Found, type FoundPiece, findWord, type Wanted } from './find.ts'
import type { OpenedText } from './openText.ts'
import { type PlainWord, ranked, type WordMode, type Words } from './tally.ts'

/** Additional workers would only wait for the file to be read. */
const MOST_THREADS = 8

/** The web workers that process one text while its page is open. */
export class TextThreads {
  readonly #text: OpenedText
  readonly #workers: readonly Worker[]
  readonly #channels: readonly WorkerRequestQueue<PageTask, unknown>[]
  #searchId = 0
  /** The total number of words from a direct count, for each matching mode. */
  readonly #wordTotals = new Map<WordMode, number>()

  constructor(text: OpenedText) {
    this.#text = text
    const count = Math.min(MOST_THREADS, navigator.hardwareConcurrency, Math.ceil(text.source.size / 1e6))
    this.#workers = Array.from(
      { length: Math.max(1, count) },
      () => new Worker(new URL('./countThread.ts', import.meta.url), { type: 'module' }),
    )
    this.#channels = this.#workers.map((worker) => {
      const thread = new WorkerRequestQueue<PageTask, unknown>((task) =>
        worker.postMessage(task, 'piece' in task ? transferablesOfCountTask(task) : []),
      )
      worker.addEventListener('message', ({ data }: MessageEvent<unknown>) => thread.onReply(data))
      worker.addEventListener('error', (event) => {
        event.preventDefault()
        thread.onError(new Error(event.message || 'The word counter could not be loaded. Check your connection.'))
      })
      return thread
    })
  }

  /** Counts all words. Returns undefined if the text turns out not to be UTF-8. */
  async count(progress: (share: number) => void): Promise<Words | undefined> {
    const { source } = this.#text
    const how = { splitBytes: Math.max(1, source.size), splits: 1 }
    const threads = this.#channels.map(
      (thread) => (task: WordCountTask) => thread.request({ ...task, how }) as Promise<ChunkResult<ChunkWordCounts>>,
    )
    const standing = (await countWordsInChunks(source, threads, progress))?.top(Number.POSITIVE_INFINITY)
    if (standing === undefined) return undefined
    const plain = (await this.#channels[0]?.request({ standing })) as PlainWord[]
    return { asTheyStand: ranked(standing), plain }
  }

  /** Searches the text for a word. Returns undefined if a newer search has started in the meantime. */
  async find(word: string, mode: WordMode, progress: (share: number) => void): Promise<Found | undefined> {
    const { source, splits } = this.#text
    const known = this.#wordTotals.get(mode)
    const turn = ++this.#searchId
    const wanted: Wanted = {
      word,
      mode,
      borders: splits.map(({ border }) => border),
      size: source.size,
      countsAll: known === undefined,
    }
    const threads = this.#channels.map(
      (thread) => (task: ChunkTask) => thread.request({ ...task, wanted }) as Promise<ChunkResult<FoundPiece>>,
    )
    const found = await findWord(source, threads, splits.length, (share) => {
      if (turn === this.#searchId) progress(share)
      return turn === this.#searchId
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
