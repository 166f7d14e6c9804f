import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js'
import { zlibSync } from 'fflate'
import { inflateUpTo } from '../../loading/inflateUpTo.ts'

/** The decompressed value, or the reason that decompression failed. */
export type DecompressionResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly reason: 'truncated' | 'invalid' | 'tooLarge' }

const INVALID: DecompressionResult = { ok: false, reason: 'invalid' }
const TRUNCATED: DecompressionResult = { ok: false, reason: 'truncated' }

const HEADER_bytes = 2
const CHECKSUM_bytes = 4

/** Serializes a value as JSON, compresses it with zlib, and encodes the result as URL-safe base64. */
export function compressForUrl(value: unknown): string {
  return toBase64url(zlibSync(new TextEncoder().encode(JSON.stringify(value)), { level: 9 }))
}

/**
 * Reverses `compressForUrl`. The text is untrusted: decompression stops after `maxBytes`, and the zlib checksum is
 * verified to detect truncated or altered text.
 */
export function decompressFromUrl(text: string, maxBytes: number): DecompressionResult {
  if (!/^[\w-]*$/.test(text)) return INVALID
  const bytes = decodeBase64(text)
  if (bytes === undefined || bytes.length <= HEADER_bytes + CHECKSUM_bytes) return TRUNCATED
  if (!isZlibHeader(bytes)) return INVALID
  try {
    const output = inflateUpTo(bytes.subarray(HEADER_bytes, -CHECKSUM_bytes), maxBytes)
    if (output.size > maxBytes) return { ok: false, reason: 'tooLarge' }
    const inflated = output.toBytes()
    const checksum = new DataView(bytes.buffer, bytes.byteLength - CHECKSUM_bytes).getUint32(0)
    if (adler32(inflated) !== checksum) return INVALID
    return { ok: true, value: JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(inflated)) }
  } catch (error) {
    return isUnexpectedEnd(error) ? TRUNCATED : INVALID
  }
}

/** Returns undefined if the text ends in the middle of a byte. */
function decodeBase64(text: string): Uint8Array | undefined {
  try {
    return fromBase64url(text)
  } catch {
    return undefined
  }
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
