import {
  type ChunkTask,
  ChunkWordCounter,
  type WordCountOptions,
  type WordCountTask,
} from '../../../protocols/mapreduce/countPieces.ts'
import { finder, type Wanted } from './find.ts'
import { type Standing, tally } from './tally.ts'

/**
 * A task for the page's web worker: count the words in a chunk, search a chunk for a word, or merge the spellings of
 * words.
 */
export type PageTask =
  | (WordCountTask & { readonly how: WordCountOptions })
  | (ChunkTask & { readonly wanted: Wanted })
  | { readonly standing: Standing }

const counter = new ChunkWordCounter()
const decoder = new TextDecoder('utf-8', { fatal: true })
let find: { readonly wanted: string; readonly in: ReturnType<typeof finder> } | undefined

self.addEventListener('message', ({ data }: MessageEvent<PageTask>) => {
  if ('standing' in data) return self.postMessage(tally(data.standing))
  const { index, piece } = data
  if ('wanted' in data) {
    const wanted = JSON.stringify(data.wanted)
    if (find?.wanted !== wanted) find = { wanted, in: finder(data.wanted) }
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
