import {
  ChunkWordCounter,
  type TextChunkTask,
  type WordCountOptions,
  type WordCountTask,
} from '../../../../../protocols/mapreduce/data/parallelWordCount.ts'
import { createChunkSearcher, type WordSearchQuery } from './wordSearch.ts'
import { mergeWordSpellingVariants, type WordCountsByExactSpelling } from './wordTables.ts'

/**
 * A task for the page's web worker: count the words in a chunk, search a chunk for a word, or merge the spellings of
 * words.
 */
export type WordCountWorkerRequest =
  | (WordCountTask & { readonly how: WordCountOptions })
  | (TextChunkTask & { readonly wanted: WordSearchQuery })
  | { readonly standing: WordCountsByExactSpelling }

const counter = new ChunkWordCounter()
const decoder = new TextDecoder('utf-8', { fatal: true })
let find: { readonly wanted: string; readonly in: ReturnType<typeof createChunkSearcher> } | undefined

self.addEventListener('message', ({ data }: MessageEvent<WordCountWorkerRequest>) => {
  if ('standing' in data) return self.postMessage(mergeWordSpellingVariants(data.standing))
  const { index, piece } = data
  if ('wanted' in data) {
    const wanted = JSON.stringify(data.wanted)
    if (find?.wanted !== wanted) find = { wanted, in: createChunkSearcher(data.wanted) }
    return self.postMessage({ index, piece, ...find.in(piece) }, { transfer: [piece.bytes.buffer] })
  }
  const table = counter.count(piece, data.how, data.spent)
  const transfer = [piece.bytes.buffer, table.records.buffer, table.letters.buffer]
  self.postMessage({ index, piece, table, isPlain: isText(piece.bytes) }, { transfer })
})

function isText(bytes: Uint8Array<ArrayBuffer>): boolean {
  try {
    decoder.decode(bytes)
    return !bytes.includes(0)
  } catch {
    return false
  }
}
