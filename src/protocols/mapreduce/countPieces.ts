import type { MapReduceConfig } from './config.ts'
import { CARRIAGE_RETURN, findLastLineEnding, findLineEnding, LINE_FEED, skipLineEnding } from './lineEndings.ts'
import { isBetweenWords, type Piece, type Splits, splitOfLine, type TableData, WordTable } from './wordTable.ts'

/** A UTF-8 text that can be read in chunks. */
export interface Source {
  readonly size: number
  /** Whether the whole source is already known to be valid text. */
  readonly isText: boolean
  /** Fills `target` with the bytes that start at `offset`. */
  read(target: Uint8Array, offset: number): void | Promise<void>
}

/** The options for counting the words of a text. */
export interface How extends Splits {
  /** How the text is divided into words. */
  readonly words?: MapReduceConfig['words']
}

/** A chunk of text for a worker to process. Its buffer is transferred to the worker. */
export interface Task {
  readonly index: number
  readonly piece: Piece
}

/** A worker's result. It returns the chunk's buffer for reuse. */
export type Done<R> = Task & R

/** Processes chunks one at a time, usually in a worker. */
export type Thread<R> = (task: Task) => Promise<Done<R>>

/**
 * Wraps a worker's messages in promises. `send` posts a task, and the replies must be passed to `onReply` in the same
 * order.
 */
export class FarThread<T, R> {
  readonly #send: (task: T) => void
  readonly #waiting: { resolve(done: R): void; reject(error: unknown): void }[] = []

  constructor(send: (task: T) => void) {
    this.#send = send
  }

  readonly request = (task: T): Promise<R> =>
    new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject })
      this.#send(task)
    })

  readonly onReply = (done: R): void => this.#waiting.shift()?.resolve(done)

  readonly onError = (error: unknown): void => {
    for (const { reject } of this.#waiting.splice(0)) reject(error)
  }
}

/** Returns the buffers to transfer to a worker together with a task. */
export function memoryOf({ piece, spent }: CountTask): ArrayBuffer[] {
  return [piece.bytes.buffer, ...(spent ? [spent.records.buffer, spent.letters.buffer] : [])]
}

/** The size of a chunk. A chunk grows if a single word is longer. */
export const PIECE_BYTES = 4 * 2 ** 20
/** Each worker processes one chunk while its next chunk is being read. */
const PIECES_EACH = 2

/** Whether a chunk may end before `bytes[end]`: between words, and not after a CR that an LF may follow. */
function canEndPiece(bytes: Uint8Array, end: number): boolean {
  if (bytes[end - 1] === CARRIAGE_RETURN) return end < bytes.length && bytes[end] !== LINE_FEED
  return isBetweenWords(bytes[end - 1])
}

/** Reads a text in chunks that end between words. */
class Reader {
  readonly #source: Source
  readonly #pieceBytes: number
  #index = 0
  #offset = 0
  #line = 0

  constructor(source: Source, pieceBytes: number) {
    this.#source = source
    this.#pieceBytes = pieceBytes
  }

  /** Returns the next chunk, or undefined at the end of the text. Reuses `memory` if it is large enough. */
  async next(memory?: ArrayBuffer): Promise<Task | undefined> {
    const [offset, line] = [this.#offset, this.#line]
    const left = this.#source.size - offset
    if (left <= 0) return undefined
    let room = new Uint8Array(memory ?? new ArrayBuffer(this.#pieceBytes))
    for (;;) {
      const read = room.subarray(0, left)
      await this.#source.read(read, offset)
      let end = read.length
      if (end < left) while (end > 0 && !canEndPiece(read, end)) end--
      if (end > 0) {
        const bytes = read.subarray(0, end)
        this.#offset += end
        const lastLine = findLastLineEnding(bytes)
        if (lastLine >= 0) this.#line = offset + lastLine + 1
        return { index: this.#index++, piece: { bytes, offset, line } }
      }
      room = new Uint8Array(room.length * 2)
    }
  }
}

/**
 * Distributes all chunks of a text among workers. Memory use does not grow with the size of the text.
 *
 * @param add receives the results in text order. Returning false stops the work.
 * @returns whether the whole text was processed.
 */
export async function overPieces<R>(
  source: Source,
  threads: readonly Thread<R>[],
  add: (done: Done<R>, share: number) => boolean,
  pieceBytes = PIECE_BYTES,
): Promise<boolean> {
  const reader = new Reader(source, pieceBytes)
  const early = new Map<number, { readonly done: Done<R>; goOn(): void }>()
  let added = 0
  let goesOn = true
  // A worker that finishes early waits for the earlier chunks, so that results do not pile up behind the slowest
  // worker.
  const inTurn = (done: Done<R>) =>
    new Promise<void>((goOn) => {
      early.set(done.index, { done, goOn })
      for (let next = early.get(added); next !== undefined && goesOn; next = early.get(added)) {
        early.delete(added++)
        const { offset, bytes } = next.done.piece
        goesOn = add(next.done, (offset + bytes.length) / source.size)
        next.goOn()
      }
      if (!goesOn) for (const other of early.values()) other.goOn()
    })
  let reading: Promise<unknown> = Promise.resolve()
  // Read the chunks sequentially, because each chunk begins where the previous chunk ends.
  const next = (memory?: ArrayBuffer) => {
    const read = reading.then(() => reader.next(memory))
    reading = read
    return read
  }
  const work = async (thread: Thread<R>) => {
    let task = await next()
    while (task !== undefined && goesOn) {
      const answer = await thread(task)
      await inTurn(answer)
      task = goesOn ? await next(answer.piece.bytes.buffer) : undefined
    }
  }
  await Promise.all(threads.flatMap((thread) => Array.from({ length: PIECES_EACH }, () => work(thread))))
  return goesOn
}

/** Counts the words of one chunk at a time. */
export class PieceCounter {
  readonly #rawWords = new WordTable()
  readonly #plainWords = new WordTable()
  #spent: TableData | undefined

  /** @param spent the buffers of a table that is no longer needed, for reuse. */
  count(piece: Piece, how: How, spent?: TableData): TableData {
    if (how.words !== 'plain') {
      this.#rawWords.count(piece, how)
      return this.#rawWords.take(spent)
    }
    // All spellings of a word within one split form a single pair, so normalize and merge the words of each split
    // separately.
    for (const part of partsOf(piece, how)) {
      this.#rawWords.count(part, how)
      this.#spent = this.#rawWords.take(this.#spent)
      this.#plainWords.addPlain(this.#spent)
    }
    return this.#plainWords.take(spent)
  }
}

/** Divides a chunk into parts that each belong to a single input split. */
function* partsOf({ bytes, offset, line }: Piece, how: Splits): Generator<Piece> {
  let from = 0
  while (from < bytes.length) {
    const start = from === 0 ? line : offset + from
    const split = splitOfLine(start, how)
    const border = Math.max(from, (split + 1) * how.splitBytes - offset)
    const lastBreak = split === how.splits - 1 ? -1 : findLineEnding(bytes, border)
    const end = lastBreak < 0 ? bytes.length : skipLineEnding(bytes, lastBreak)
    yield { bytes: bytes.subarray(from, end), offset: offset + from, line: start }
    from = end
  }
}

/** A chunk whose words are to be counted. */
export interface CountTask extends Task {
  /** The buffers of a table that is no longer needed. They are reused because allocation is slow. */
  readonly spent?: TableData | undefined
}

/** A worker's word counts for one chunk. */
export interface Counted {
  readonly table: TableData
  /** Whether the bytes are valid UTF-8 text. */
  readonly isPlain: boolean
}

/**
 * Counts the words of a text. Memory use grows with the number of distinct words, not with the size of the text.
 *
 * @returns undefined if a chunk is not valid UTF-8 and the source is not already known to be text.
 */
export async function countPieces(
  source: Source,
  threads: readonly ((task: CountTask) => Promise<Done<Counted>>)[],
  progress: (share: number) => void = () => {},
  pieceBytes = PIECE_BYTES,
): Promise<WordTable | undefined> {
  const all = new WordTable()
  const spent: TableData[] = []
  const add = ({ isPlain, table }: Counted, share: number) => {
    if (!isPlain && !source.isText) return false
    all.add(table)
    spent.push(table)
    progress(share)
    return true
  }
  const counting = threads.map((thread) => (task: Task) => thread({ ...task, spent: spent.pop() }))
  return (await overPieces(source, counting, add, pieceBytes)) ? all : undefined
}

/** Returns a chunk processor that counts on the current thread, without a worker. */
export function countHere(how: How): (task: CountTask) => Promise<Done<Counted>> {
  const counter = new PieceCounter()
  return async ({ spent, ...task }) => ({
    ...task,
    table: counter.count(task.piece, how, spent),
    isPlain: true,
  })
}
