import { CARRIAGE_RETURN, LINE_FEED } from '../../../engine/input/lineEndings.ts'

/** Receives a line without its line ending. The bytes are valid only during the call. */
export type LineHandler = (bytes: Buffer, start: number, end: number) => void

/** The maximum length of a line. Without it, a program that never prints a line ending could fill the memory. */
const MAX_LINE_BYTES = 64_000_000

export class LineTooLongError extends Error {
  constructor() {
    super(`a line is longer than ${MAX_LINE_BYTES / 1e6} MB`)
  }
}

/** Divides a stream of chunks into lines. As in Hadoop, a line ends at CR, LF or CRLF. */
export class LineSplitter {
  readonly #onLine: LineHandler
  #unfinished: Buffer[] = []
  #unfinishedBytes = 0
  #endedWithCarriageReturn = false

  constructor(onLine: LineHandler) {
    this.#onLine = onLine
  }

  /**
   * Adds a chunk. The caller must not modify it afterward, because the splitter keeps a reference to an incomplete last
   * line.
   */
  push(chunk: Buffer): void {
    const { length } = chunk
    if (length === 0) return
    let start = this.#endedWithCarriageReturn && chunk[0] === LINE_FEED ? 1 : 0
    for (let at = start; at < length; at++) {
      const byte = chunk[at] as number
      if (byte > CARRIAGE_RETURN || (byte !== LINE_FEED && byte !== CARRIAGE_RETURN)) continue
      if (this.#unfinishedBytes === 0) this.#onLine(chunk, start, at)
      else {
        this.#keep(chunk.subarray(start, at))
        this.end()
      }
      if (byte === CARRIAGE_RETURN && at + 1 < length && chunk[at + 1] === LINE_FEED) at++
      start = at + 1
    }
    if (start < length) this.#keep(chunk.subarray(start))
    this.#endedWithCarriageReturn = chunk[length - 1] === CARRIAGE_RETURN
  }

  /** Passes any remaining bytes to the line handler, as a last line that has no line ending. */
  end(): void {
    if (this.#unfinishedBytes === 0) return
    const line = Buffer.concat(this.#unfinished)
    this.#unfinished = []
    this.#unfinishedBytes = 0
    this.#onLine(line, 0, line.length)
  }

  #keep(part: Buffer): void {
    this.#unfinished.push(part)
    this.#unfinishedBytes += part.length
    if (this.#unfinishedBytes > MAX_LINE_BYTES) throw new LineTooLongError()
  }
}
