import type { ByteString, ValueOfPair } from '../state.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/** A number of arguments that `String.fromCharCode` accepts in every browser. */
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
function bytesOf(buffer: Uint8Array): ByteString {
  const parts: string[] = []
  for (let at = 0; at < buffer.length; at += MAX_CALL_ARGUMENTS) {
    parts.push(String.fromCharCode(...buffer.subarray(at, at + MAX_CALL_ARGUMENTS)))
  }
  return parts.join('')
}

/** Decodes a UTF-8 byte string. Invalid bytes become U+FFFD. */
export function decodeUtf8(bytes: ByteString): string {
  return isAscii(bytes) ? bytes : decoder.decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)))
}

/**
 * Marks a value as a string. Pairs are transferred as plain text, in which the string "3" would look like the number 3,
 * and the string "[1]" like a list. A tab is a safe mark, because values cannot contain tabs. `VALUE_CONVERSION_SCRIPT`
 * adds and removes it.
 */
export const STRING_TYPE_PREFIX = '\t'

export function withoutStringTypePrefix(value: ByteString): ByteString {
  return value.startsWith(STRING_TYPE_PREFIX) ? value.slice(STRING_TYPE_PREFIX.length) : value
}

/** Decodes a string value and removes its `STRING_TYPE_PREFIX`. Numbers are returned unchanged. */
export function decodePairValue(value: ValueOfPair): ValueOfPair {
  return typeof value === 'number' ? value : decodeUtf8(withoutStringTypePrefix(value))
}

/** Returns a value for figures and narration. Numbers are rounded to three decimals, also inside lists. */
export function pairValueForDisplay(value: ValueOfPair): ValueOfPair {
  if (typeof value === 'number') return roundForDisplay(value)
  const text = String(decodePairValue(value))
  if (!value.startsWith('[')) return text
  // The pattern also matches quoted strings, so that the digits inside them stay unchanged.
  return text.replace(/"(?:[^"\\]|\\.)*"?|(?<![\d.])\d+\.\d{4,}(?![\de])/g, (match) =>
    match.startsWith('"') ? match : String(roundForDisplay(Number(match))),
  )
}

const roundForDisplay = (value: number): number => Math.round(value * 1000) / 1000
