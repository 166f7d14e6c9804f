import type { RunResult } from '../engine/run/result.ts'

/** Standard output takes no more: its reader has gone, or the disk is full. */
export class OutputError extends Error {
  /** Of the system, such as `EPIPE` or `ENOSPC`. */
  readonly code: string | undefined

  constructor({ code, message }: NodeJS.ErrnoException) {
    super(message)
    this.code = code
  }
}

/** Writes to standard output and waits while its reader is slow. Rejects with an OutputError where it takes no more. */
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

/** The same of a value that is JSON already. */
export const writeJson = (json: string): Promise<void> => write(`${json}\n`)

/** Lines are gathered up to so many bytes, and for so long: a write for each costs more than the line. */
const GATHERED = { bytes: 65_536, ms: 50 } as const
/** So many bytes a character may take. */
const WIDEST = 3
const NEWLINE = 10

/** Writes many JSON lines: the first at once, those that follow closely together. */
export class LineWriter {
  /** Each line is encoded by itself: to encode many that were put together takes three times as long. */
  #bytes = Buffer.allocUnsafe(2 * GATHERED.bytes)
  #length = 0
  #written_ms = Number.NEGATIVE_INFINITY

  /** Takes a line; says whether it is time to `flush`. */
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

  /** Writes what was gathered, and waits while its reader is slow. */
  async flush(): Promise<void> {
    if (this.#length > 0) await write(this.#bytes.subarray(0, this.#length))
    this.#length = 0
    // Pipes are written at once, so nothing else had its turn yet: such as Ctrl+C.
    await new Promise(setImmediate)
    this.#written_ms = performance.now()
  }
}

/** Prints a result; says which expectations failed, and returns the exit status. */
export async function finish(result: RunResult): Promise<number> {
  await writeLine(result)
  const failed = result.expect.filter((expectation) => !expectation.met)
  for (const { property, outcome, actual } of failed) {
    console.error(`${property}: the scenario expects "${outcome}", but the result is "${actual}"`)
  }
  return failed.length > 0 ? 1 : 0
}
