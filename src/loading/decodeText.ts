import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'

/** The message for a file that `decodeText` refuses. It follows the file's name. */
export const NOT_UTF8_TEXT = 'is not UTF-8 text. Save it as plain text in UTF-8'

/**
 * Returns the text of a file, which is in UTF-8 or in the encoding of its byte order mark. Returns undefined for other
 * bytes. A string is a file that the caller has decoded, and Node.js leaves the byte order mark in such a string.
 *
 * @param isPrefix whether the bytes are only the start of the file, so that the last character may be incomplete.
 */
export function decodeText(content: string): string
export function decodeText(content: Uint8Array | string, options?: { isPrefix: boolean }): string | undefined
export function decodeText(content: Uint8Array | string, { isPrefix = false } = {}): string | undefined {
  if (typeof content === 'string') return content.replace(/^\uFEFF/, '')
  let text: string
  try {
    text = new TextDecoder(getBOMEncoding(content) ?? 'utf-8', { fatal: true }).decode(content, { stream: isPrefix })
  } catch {
    return undefined
  }
  // NUL is valid UTF-8, but it occurs only in binary files and in UTF-16 without a byte order mark.
  if (text.includes('\0')) return undefined
  // Excel for Mac can still end lines with CR alone.
  return text.includes('\n') ? text : text.replaceAll('\r', '\n')
}

/** The number of bytes at the start of a large file that are read first. */
export const TEXT_SAMPLE_BYTES = 65_536

const LINE_FEED = 10
const UTF8_MARK_BYTES = 3

/**
 * Given the first bytes of a file that may be too large for memory, returns the offset from which it can be read as
 * lines of UTF-8. The reader must still validate those lines. Returns undefined if the file needs `decodeText`.
 */
export function findStartOfUtf8Lines(head: Uint8Array): number | undefined {
  const encoding = getBOMEncoding(head)
  if (!head.includes(LINE_FEED)) return undefined
  return encoding === null ? 0 : encoding === 'utf-8' ? UTF8_MARK_BYTES : undefined
}
