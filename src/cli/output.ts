import { writeFileSync } from 'node:fs'
import type { SimulationResult } from '../engine/run/result.ts'

/** Thrown when writing the output fails, for example because the pipe was closed or the disk is full. */
export class OutputError extends Error {
  /** The system error code, such as `EPIPE` or `ENOSPC`. */
  readonly code: string | undefined

  constructor({ code, message }: NodeJS.ErrnoException, destination = 'standard output') {
    super(`Cannot write to ${destination}: ${message}`)
    this.code = code
  }
}

/** Writes to standard output and waits for a slow reader. Rejects with an OutputError if the write fails. */
export function writeStdout(text: string | Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    process.stdout.write(text, (error) => {
      if (error) reject(new OutputError(error))
      else resolve()
    })
  })
}

/** Writes or overwrites a file. Throws an OutputError if the write fails. */
export function writeOutputFile(path: string, content: string | Uint8Array): void {
  try {
    writeFileSync(path, content)
  } catch (error) {
    throw new OutputError(error as NodeJS.ErrnoException, path)
  }
}

/** Writes one JSON line to standard output. */
export const writeJsonLine = (value: unknown): Promise<void> => writeRawJsonLine(JSON.stringify(value))

/** Like `writeJsonLine`, for a value that is already serialized as JSON. */
export const writeRawJsonLine = (json: string): Promise<void> => writeStdout(`${json}\n`)

/**
 * The buffer is flushed when it holds `bytes` bytes, or `ms` milliseconds after the last flush. Writing each line
 * separately would take longer than producing the lines.
 */
const BUFFER_LIMITS = { bytes: 65_536, ms: 50 } as const
/** One UTF-16 code unit takes at most 3 bytes in UTF-8. */
const MAX_BYTES_PER_CHAR = 3
const NEWLINE = 10

/** Writes many JSON lines. The first line is written immediately, and lines that follow quickly are batched. */
export class JsonLineWriter {
  /** Each line is encoded separately. Concatenating the lines before encoding them takes three times as long. */
  #bytes = Buffer.allocUnsafe(2 * BUFFER_LIMITS.bytes)
  #length = 0
  #written_ms = Number.NEGATIVE_INFINITY

  /** Adds a line to the buffer. Returns true if the caller should now call `flush`. */
  add(value: unknown): boolean {
    const line = JSON.stringify(value)
    const requiredBytes = this.#length + MAX_BYTES_PER_CHAR * line.length + 1
    if (requiredBytes > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(2 * requiredBytes)
      this.#bytes.copy(larger, 0, 0, this.#length)
      this.#bytes = larger
    }
    this.#length += this.#bytes.write(line, this.#length)
    this.#bytes[this.#length++] = NEWLINE
    return this.#length >= BUFFER_LIMITS.bytes || performance.now() - this.#written_ms >= BUFFER_LIMITS.ms
  }

  /** Writes the buffered lines and waits for a slow reader. */
  async flush(): Promise<void> {
    if (this.#length > 0) await writeStdout(this.#bytes.subarray(0, this.#length))
    this.#length = 0
    // Writes to a pipe are synchronous, so yield to the event loop to let it handle events such as Ctrl+C.
    await new Promise(setImmediate)
    this.#written_ms = performance.now()
  }
}

/** Prints the result, reports failed expectations on standard error, and returns the exit status. */
export async function printRunResult(result: SimulationResult): Promise<number> {
  await writeJsonLine(result)
  const failed = result.expect.filter((expectation) => !expectation.met)
  for (const { property, outcome, actual } of failed) {
    console.error(`${property}: the scenario expects "${outcome}", but the result is "${actual}"`)
  }
  return failed.length > 0 ? 1 : 0
}
