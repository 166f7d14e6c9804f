import { Inflate, zlibSync } from 'fflate'

/** The decompressed value, or the reason that decompression failed. */
export type DecompressionResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly reason: 'truncated' | 'invalid' | 'tooLarge' }

const INVALID: DecompressionResult = { ok: false, reason: 'invalid' }
const TRUNCATED: DecompressionResult = { ok: false, reason: 'truncated' }

const HEADER_bytes = 2
const CHECKSUM_bytes = 4
/**
 * The input is decompressed in chunks of this size, and the output size is checked after each chunk. Deflate expands
 * data at most about 1,000 times, so the output exceeds its limit by at most about 1 MB.
 */
const CHUNK_bytes = 1024

/** Serializes a value as JSON, compresses it with zlib, and encodes the result as URL-safe base64. */
export function compressForUrl(value: unknown): string {
  return toBase64Url(zlibSync(new TextEncoder().encode(JSON.stringify(value)), { level: 9 }))
}

/**
 * Reverses `compressForUrl`. The text is untrusted: decompression stops after `maxBytes`, and the zlib checksum is
 * verified to detect truncated or altered text.
 */
export function decompressFromUrl(text: string, maxBytes: number): DecompressionResult {
  if (!/^[\w-]*$/.test(text)) return INVALID
  // The length of valid base64 text is never 1 more than a multiple of 4.
  if (text.length % 4 === 1) return TRUNCATED
  const bytes = fromBase64Url(text)
  if (bytes.length <= HEADER_bytes + CHECKSUM_bytes) return TRUNCATED
  if (!isZlibHeader(bytes)) return INVALID
  try {
    const inflated = inflate(bytes.subarray(HEADER_bytes, -CHECKSUM_bytes), maxBytes)
    if (inflated === undefined) return { ok: false, reason: 'tooLarge' }
    const checksum = new DataView(bytes.buffer, bytes.byteLength - CHECKSUM_bytes).getUint32(0)
    if (adler32(inflated) !== checksum) return INVALID
    return { ok: true, value: JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(inflated)) }
  } catch (error) {
    return isUnexpectedEnd(error) ? TRUNCATED : INVALID
  }
}

/**
 * Returns the inflated bytes, or undefined if they exceed `maxBytes`. Throws if the input is not valid deflate data.
 */
function inflate(bytes: Uint8Array, maxBytes: number): Uint8Array | undefined {
  const chunks: Uint8Array[] = []
  let size = 0
  const stream = new Inflate((chunk) => {
    chunks.push(chunk)
    size += chunk.length
  })
  for (let at = 0; at < bytes.length; at += CHUNK_bytes) {
    stream.push(bytes.subarray(at, at + CHUNK_bytes), at + CHUNK_bytes >= bytes.length)
    if (size > maxBytes) return undefined
  }
  const whole = new Uint8Array(size)
  let at = 0
  for (const chunk of chunks) {
    whole.set(chunk, at)
    at += chunk.length
  }
  return whole
}

/** A zlib header has compression method 8 and no preset dictionary, and its two bytes form a multiple of 31. */
function isZlibHeader([method = 0, flags = 0]: Uint8Array): boolean {
  return (method & 15) === 8 && (flags & 32) === 0 && (method * 256 + flags) % 31 === 0
}

/** In fflate, error code 0 means that the data ended too early. */
function isUnexpectedEnd(error: unknown): boolean {
  return error instanceof Error && (error as { code?: unknown }).code === 0
}

/** Computes the zlib checksum. fflate writes this checksum but does not verify it. */
function adler32(bytes: Uint8Array): number {
  const PRIME = 65521
  let a = 1
  let b = 0
  for (const byte of bytes) {
    a = (a + byte) % PRIME
    b = (b + a) % PRIME
  }
  return b * 65536 + a
}

function toBase64Url(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')
}

function fromBase64Url(text: string): Uint8Array {
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0))
}
