import type { SimulationResult } from '../engine/run/result.ts'

/** Thrown when a write to standard output fails, for example because the pipe was closed or the disk is full. */
export class OutputError extends Error {
  /** The system error code, such as `EPIPE` or `ENOSPC`. */
  readonly code: string | undefined

  constructor({ code, message }: NodeJS.ErrnoException) {
    super(message)
    this.code = code
  }
}

/** Writes to standard output and waits for a slow reader. Rejects with an OutputError if the write fails. */
export function write(text: string | Buffer): Promise<void> {
  return new Promise((written, refused) => {
    process.stdout.write(text, (error) => {
      if (error) refused(new OutputError(error))
      else written()
    })
  })
}

/** Writes one JSON line to standard output. */
export const writeLine = (value: unknown): Promise<void> => writeJson(JSON.stringify(value))

/** Like `writeJsonLine`, for a value that is already serialized as JSON. */
export const writeJson = (json: string): Promise<void> => write(`${json}\n`)

/**
 * Lines are buffered up to this size and for this long, because one write per line would cost more than producing the
 * line.
 */
const GATHERED = { bytes: 65_536, ms: 50 } as const
/** One UTF-16 code unit takes at most 3 bytes in UTF-8. */
const WIDEST = 3
const NEWLINE = 10

/** Writes many JSON lines. The first line is written immediately, and lines that follow quickly are batched. */
export class LineWriter {
  /** Each line is encoded separately. Concatenating the lines before encoding them takes three times as long. */
  #bytes = Buffer.allocUnsafe(2 * GATHERED.bytes)
  #length = 0
  #written_ms = Number.NEGATIVE_INFINITY

  /** Adds a line to the buffer. Returns true if the caller should now call `flush`. */
  add(value: unknown): boolean {
    const line = JSON.stringify(value)
    const most = this.#length + WIDEST * line.length + 1
    if (most > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(2 * most)
      this.#bytes.copy(larger, 0, 0, this.#length)
      this.#bytes = larger
    }
    this.#length += this.#bytes.write(line, this.#length)
    this.#bytes[this.#length++] = NEWLINE
    return this.#length >= GATHERED.bytes || performance.now() - this.#written_ms >= GATHERED.ms
  }

  /** Writes the buffered lines and waits for a slow reader. */
  async flush(): Promise<void> {
    if (this.#length > 0) await write(this.#bytes.subarray(0, this.#length))
    this.#length = 0
    // Writes to a pipe are synchronous, so yield to the event loop to let it handle events such as Ctrl+C.
    await new Promise(setImmediate)
    this.#written_ms = performance.now()
  }
}

/** Prints the result, reports failed expectations on standard error, and returns the exit status. */
export async function finish(result: SimulationResult): Promise<number> {
  await writeLine(result)
  const failed = result.expect.filter((expectation) => !expectation.met)
  for (const { property, outcome, actual } of failed) {
    console.error(`${property}: the scenario expects "${outcome}", but the result is "${actual}"`)
  }
  return failed.length > 0 ? 1 : 0
}
