import type { MapReduceConfig } from './config.ts'
import { CARRIAGE_RETURN, findLastLineEnding, findLineEnding, LINE_FEED, skipLineEnding } from './lineEndings.ts'
import { isBetweenWords, type Piece, type Splits, splitOfLine, type TableData, WordTable } from './wordTable.ts'

/** A text in UTF-8 that is read piece by piece. */
export interface Source {
  readonly size: number
  /** Whether all of it is known to be text. */
  readonly isText: boolean
  /** Fills `target` with what stands at `offset`. */
  read(target: Uint8Array, offset: number): void | Promise<void>
}

/** How a text is counted. */
export interface How extends Splits {
  /** What is a word. */
  readonly words?: MapReduceConfig['words']
}

/** A piece for a thread to work on; its memory goes along. */
export interface Task {
  readonly index: number
  readonly piece: Piece
}

/** A thread's answer, with the memory of the piece, which is used again. */
export type Done<R> = Task & R

/** What does a piece of work somewhere else, one after the other. */
export type Thread<R> = (task: Task) => Promise<Done<R>>

/** A thread that is reached by messages: `send` posts a task, and `hear` is given the answers, in the same order. */
export class FarThread<T, R> {
  readonly #send: (task: T) => void
  readonly #waiting: { resolve(done: R): void; reject(error: unknown): void }[] = []

  constructor(send: (task: T) => void) {
    this.#send = send
  }

  readonly work = (task: T): Promise<R> =>
    new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject })
      this.#send(task)
    })

  readonly hear = (done: R): void => this.#waiting.shift()?.resolve(done)

  readonly fail = (error: unknown): void => {
    for (const { reject } of this.#waiting.splice(0)) reject(error)
  }
}

/** The memory of a task that goes along to a thread. */
export function memoryOf({ piece, spent }: CountTask): ArrayBuffer[] {
  return [piece.bytes.buffer, ...(spent ? [spent.records.buffer, spent.letters.buffer] : [])]
}

/** So much is worked on at a time; a longer word makes its piece longer. */
export const PIECE_BYTES = 4 * 2 ** 20
/** Each thread works on one piece while the next one is read. */
const PIECES_EACH = 2

/** Whether a piece may end before `bytes[end]`: between words, and not after a CR that an LF may follow. */
function canEndPiece(bytes: Uint8Array, end: number): boolean {
  if (bytes[end - 1] === CARRIAGE_RETURN) return end < bytes.length && bytes[end] !== LINE_FEED
  return isBetweenWords(bytes[end - 1])
}

/** Reads a text in pieces that end between words. */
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

  /** The next piece, in `memory` where that is large enough; undefined behind the end. */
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
 * Has threads work on all pieces of a text. Memory does not grow with the text.
 *
 * @param add hears their answers in the order of the text. What it returns false for ends the work.
 * @returns whether all of it was done.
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
  // Who is early waits with its piece for those before: so memory does not depend on the slowest one.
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
  // One piece is read after the other: each begins where the one before ends.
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

/** Counts the words of pieces, one piece after the other. */
export class PieceCounter {
  readonly #standing = new WordTable()
  readonly #plain = new WordTable()
  #spent: TableData | undefined

  /** @param spent memory of a table that was added. */
  count(piece: Piece, how: How, spent?: TableData): TableData {
    if (how.words !== 'plain') {
      this.#standing.count(piece, how)
      return this.#standing.take(spent)
    }
    // Words of one split are one pair, however they stand: so each split's are put together by themselves.
    for (const part of partsOf(piece, how)) {
      this.#standing.count(part, how)
      this.#spent = this.#standing.take(this.#spent)
      this.#plain.addPlain(this.#spent)
    }
    return this.#plain.take(spent)
  }
}

/** The parts of a piece that belong to one split each. */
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

/** A piece to count. */
export interface CountTask extends Task {
  /** The memory of a table that was added: new memory is dear. */
  readonly spent?: TableData | undefined
}

/** A thread's answer to a piece that it has counted. */
export interface Counted {
  readonly table: TableData
  /** Whether the bytes are a text in UTF-8. */
  readonly isPlain: boolean
}

/**
 * Counts a text. Memory grows with the number of different words, not with the text.
 *
 * @returns undefined where a piece is no UTF-8 and nobody has looked at it before.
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

/** Counts in this thread alone. */
export function countHere(how: How): (task: CountTask) => Promise<Done<Counted>> {
  const counter = new PieceCounter()
  return async ({ spent, ...task }) => ({
    ...task,
    table: counter.count(task.piece, how, spent),
    isPlain: true,
  })
}
