import { isUtf8 } from 'node:buffer'
import { parentPort } from 'node:worker_threads'
import { type Counted, type CountTask, type Done, type How, PieceCounter } from '../protocols/mapreduce/countPieces.ts'

/** The message that asks a worker to count the words in one piece of the text. */
export interface ThreadTask extends CountTask {
  readonly how: How
}

const counter = new PieceCounter()

parentPort?.on('message', ({ index, piece, spent, how }: ThreadTask) => {
  const table = counter.count(piece, how, spent)
  const isPlain = isUtf8(piece.bytes) && !piece.bytes.includes(0)
  const done: Done<Counted> = { index, piece, table, isPlain }
  parentPort?.postMessage(done, [piece.bytes.buffer, table.records.buffer, table.letters.buffer])
})
