import { CARRIAGE_RETURN, LINE_FEED } from '../../../engine/input/lineEndings.ts'

/** Receives a line without its line ending. The bytes are valid only during the call. */
export type LineHandler = (bytes: Buffer, start: number, end: number) => void

/** Limits the memory that a program can take by printing without line endings. */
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

  /** The caller must not change the chunk afterward, because its last line may be incomplete. */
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

  /** Reports the last line if it has no line ending. */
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
