// Drafts and scenarios store a program's data files as strings. A file that is not UTF-8 keeps its bytes as in
// Python's error handler `surrogateescape`: each byte from 0x80 becomes a lone surrogate from U+DC80.

import { type ByteString, bytesOf, decodeUtf8, encodeUtf8 } from './utf8.ts'

const ESCAPE_OFFSET = 0xdc00
const ESCAPED_BYTE = /([\udc80-\udcff])/u

/** Returns a string from which `unescapeDataFile` restores exactly these bytes. */
export function escapeDataFile(content: Uint8Array): string {
  const bytes = bytesOf(content)
  const text = decodeUtf8(bytes)
  return encodeUtf8(text) === bytes
    ? text
    : bytes.replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(ESCAPE_OFFSET + byte.charCodeAt(0)))
}

export const unescapeDataFile = (text: string): ByteString =>
  text
    .split(ESCAPED_BYTE)
    .map((part, i) => (i % 2 === 0 ? encodeUtf8(part) : String.fromCharCode(part.charCodeAt(0) - ESCAPE_OFFSET)))
    .join('')

export const hasEscapedBytes = (text: string): boolean => ESCAPED_BYTE.test(text)
