/**
 * A string in which each character is one byte (0..255). Data on disks and in messages uses this form, so that sizes
 * and boundaries match Hadoop's. `decodeUtf8` converts it to text.
 */
export type ByteString = string

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/** Browsers limit the number of arguments in a call, so `String.fromCharCode` gets at most this many bytes at once. */
const MAX_CALL_ARGUMENTS = 8192

/** Whether every character is ASCII, so that text and its UTF-8 bytes are the same string. */
function isAscii(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 127) return false
  return true
}

/** Encodes text as a UTF-8 byte string. A lone surrogate becomes U+FFFD, as elsewhere in the browser. */
export function encodeUtf8(text: string): ByteString {
  return isAscii(text) ? text : bytesOf(encoder.encode(text))
}

/** Converts a buffer to a byte string. */
export function bytesOf(buffer: Uint8Array): ByteString {
  const parts: string[] = []
  for (let at = 0; at < buffer.length; at += MAX_CALL_ARGUMENTS) {
    parts.push(String.fromCharCode(...buffer.subarray(at, at + MAX_CALL_ARGUMENTS)))
  }
  return parts.join('')
}

/** Converts a byte string to a buffer. */
export const bufferOf = (bytes: ByteString): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))

/** Decodes a UTF-8 byte string. Invalid bytes become U+FFFD. */
export function decodeUtf8(bytes: ByteString): string {
  return isAscii(bytes) ? bytes : decoder.decode(bufferOf(bytes))
}
