// The Node.js build of fflate imports modules that a browser bundle of the library does not have.
import { Inflate } from 'fflate/browser'

/** Deflate expands data at most about 1,000 times, so a limit is never exceeded by more than about 1 MB. */
const CHUNK_BYTES = 1024

/**
 * Decompresses untrusted data, and stops as soon as the output is longer than `maxBytes`. The caller can
 * refuse that `size` before `toBytes` copies the output. Throws if the data is damaged.
 *
 * @param onOutput gets the length of each piece of output, also before the damage in damaged data.
 */
export function inflateUpTo(
  data: Uint8Array,
  maxBytes: number,
  onOutput?: (bytes: number) => void,
): { size: number; toBytes(): Uint8Array } {
  const chunks: Uint8Array[] = []
  let size = 0
  const stream = new Inflate((chunk) => {
    chunks.push(chunk)
    size += chunk.length
    onOutput?.(chunk.length)
  })
  for (let at = 0; at < data.length && size <= maxBytes; at += CHUNK_BYTES)
    stream.push(data.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= data.length)
  return { size, toBytes: () => joinChunks(chunks, size) }
}

function joinChunks(chunks: readonly Uint8Array[], size: number): Uint8Array {
  const whole = new Uint8Array(size)
  let offset = 0
  for (const chunk of chunks) {
    whole.set(chunk, offset)
    offset += chunk.length
  }
  return whole
}
