import { closeSync, openSync, writeSync } from 'node:fs'
import type { ByteString } from '../../../engine/input/utf8.ts'
import { OutputError } from '../../output.ts'

/** Up to this length, a loop is faster than a call of the native copy function. */
const MAX_LOOP_COPY_BYTES = 64

/** A reusable buffer that grows when bytes are appended. */
export class ByteBuffer {
  bytes: Buffer
  length = 0

  constructor(capacity: number) {
    this.bytes = Buffer.allocUnsafeSlow(capacity)
  }

  /** Ensures that `count` more bytes fit. This may replace `bytes`. */
  reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return
    const larger = Buffer.allocUnsafeSlow(this.length + Math.max(count, this.length))
    this.bytes.copy(larger, 0, 0, this.length)
    this.bytes = larger
  }

  append(source: Buffer, start: number, end: number): void {
    this.reserve(end - start)
    const { bytes } = this
    let to = this.length
    if (end - start > MAX_LOOP_COPY_BYTES) to += source.copy(bytes, to, start, end)
    else for (let from = start; from < end; from++) bytes[to++] = source[from] as number
    this.length = to
  }

  appendByte(byte: number): void {
    this.reserve(1)
    this.bytes[this.length++] = byte
  }

  appendByteString(text: ByteString): void {
    this.reserve(text.length)
    this.length += this.bytes.write(text, this.length, 'latin1')
  }

  /** Empties the buffer and returns its content, which is valid until the next append. */
  take(): Buffer {
    const content = this.bytes.subarray(0, this.length)
    this.length = 0
    return content
  }
}

/** The amount of data that is collected before it is written to a file or to a program. */
export const IO_CHUNK_BYTES = 64 * 1024

/** Writes a new file through a buffer. The caller appends bytes to `buffer`, and calls `flushIfFull` regularly. */
export class BufferedFile {
  readonly path: string
  readonly buffer = new ByteBuffer(2 * IO_CHUNK_BYTES)
  #descriptor: number | undefined
  #flushedBytes = 0

  constructor(path: string) {
    this.path = path
    this.#descriptor = runAndWrapWriteErrors(path, () => openSync(path, 'wx'))
  }

  get size(): number {
    return this.#flushedBytes + this.buffer.length
  }

  flushIfFull(): void {
    if (this.buffer.length >= IO_CHUNK_BYTES) this.flush()
  }

  flush(): void {
    const content = this.buffer.take()
    runAndWrapWriteErrors(this.path, () => {
      for (let done = 0; done < content.length;) done += writeSync(this.#descriptor as number, content, done)
    })
    this.#flushedBytes += content.length
  }

  /** Closes the file without flushing the buffer. */
  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor)
    this.#descriptor = undefined
  }
}

/** Runs `write`, and turns a system error such as a full disk into an OutputError. */
export function runAndWrapWriteErrors<T>(path: string, write: () => T): T {
  try {
    return write()
  } catch (error) {
    throw new OutputError(error as NodeJS.ErrnoException, path)
  }
}
