import { formatWithSeparators } from './plural.ts'

/**
 * The text of a file, or the reason why it cannot be decoded. `note` and `why` are written to follow the file name:
 * `notes.txt is a PDF`.
 */
export type DecodedTextFile =
  | {
      readonly ok: true
      readonly text: string
      /** The display name of the encoding, such as "UTF-8". */
      readonly encoding: string
      /** A warning about the decoding. Undefined if the encoding is certain. */
      readonly note: string | undefined
    }
  | { readonly ok: false; readonly why: string }

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252'

const ENCODING_NAMES: Readonly<Record<Encoding, string>> = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16',
  'utf-16be': 'UTF-16',
  'windows-1252': 'Windows-1252',
}

interface DetectedEncoding {
  readonly encoding: Encoding
  /** The byte offset at which the text starts, after any byte order mark. */
  readonly start: number
  readonly note?: string
}

/** Detects the encoding of a file and returns its text. */
export function decodeTextFile(bytes: Uint8Array): DecodedTextFile {
  const found = detectEncoding(bytes)
  if (typeof found === 'string') return { ok: false, why: found }
  return {
    ok: true,
    text: withLineFeeds(textOf(bytes, found)),
    encoding: ENCODING_NAMES[found.encoding],
    note: found.note,
  }
}

/**
 * Converts a file to UTF-8 bytes. A file that is already UTF-8 is not copied, because a word count input may fill most
 * of the memory.
 */
export function decodeToUtf8(
  bytes: Uint8Array<ArrayBuffer>,
):
  | (Omit<Extract<DecodedTextFile, { ok: true }>, 'text'> & { readonly bytes: Uint8Array<ArrayBuffer> })
  | Extract<DecodedTextFile, { ok: false }> {
  const found = detectEncoding(bytes)
  if (typeof found === 'string') return { ok: false, why: found }
  const { start, note } = found
  const encoding = ENCODING_NAMES[found.encoding]
  const isPlain = found.encoding === 'utf-8' && (bytes.includes(LF) || !bytes.includes(CR))
  return isPlain
    ? { ok: true, bytes: bytes.subarray(start), encoding, note }
    : { ok: true, bytes: new TextEncoder().encode(withLineFeeds(textOf(bytes, found))), encoding, note }
}

/** The number of bytes at the start of a file that are inspected to detect its type. */
export const FILE_TYPE_SAMPLE_BYTES = 65_536

/**
 * Given the first bytes of a file, returns the offset at which its UTF-8 text starts, after any byte order mark. The
 * caller can then stream the file from that offset. Returns undefined if these bytes are not UTF-8 or contain no
 * complete line; the file must then be decoded as a whole.
 */
export function findStartOfUtf8Text(head: Uint8Array<ArrayBuffer>): number | undefined {
  const decoded = decodeToUtf8(head.subarray(0, head.lastIndexOf(LF) + 1))
  const isPlain = decoded.ok && decoded.note === undefined && decoded.bytes.buffer === head.buffer
  return isPlain && decoded.bytes.length > 0 ? decoded.bytes.byteOffset - head.byteOffset : undefined
}

const [LF, CR] = [10, 13]

/** Converts line endings that are only CR, as on classic Mac OS, to LF. */
function withLineFeeds(text: string): string {
  return text.includes('\n') ? text : text.replaceAll('\r', '\n')
}

/** Returns the encoding of the bytes, or the reason why they are not text. */
function detectEncoding(bytes: Uint8Array): DetectedEncoding | string {
  const marked = BYTE_ORDER_MARKS.find(({ mark }) => startsWith(bytes, mark))
  if (marked !== undefined && marked.encoding !== 'utf-8') {
    return { encoding: marked.encoding, start: marked.mark.length }
  }
  const kind = NON_TEXT_SIGNATURES.find(({ signature }) => startsWith(bytes, signature))
  if (kind !== undefined) return `is ${kind.name}, not a text file`
  const start = marked?.mark.length ?? 0
  if (bytes.includes(0)) {
    const encoding = detectUtf16WithoutBom(bytes)
    return encoding === undefined ? 'is not a text file: it contains NUL bytes' : { encoding, start }
  }
  return isUtf8(bytes) ? { encoding: 'utf-8', start } : guessNonUtf8Encoding(bytes, start)
}

const BYTE_ORDER_MARKS: readonly { readonly encoding: Encoding; readonly mark: readonly number[] }[] = [
  { encoding: 'utf-8', mark: [0xef, 0xbb, 0xbf] },
  { encoding: 'utf-16le', mark: [0xff, 0xfe] },
  { encoding: 'utf-16be', mark: [0xfe, 0xff] },
]

const ascii = (text: string) => Array.from(text, (char) => char.charCodeAt(0))

/** The first bytes of file types that users may mistake for text files. */
const NON_TEXT_SIGNATURES: readonly { readonly name: string; readonly signature: readonly number[] }[] = [
  { name: 'a PNG image', signature: [0x89, ...ascii('PNG')] },
  { name: 'a JPEG image', signature: [0xff, 0xd8, 0xff] },
  { name: 'a GIF image', signature: ascii('GIF8') },
  { name: 'a PDF document', signature: ascii('%PDF-') },
  { name: 'a rich text (RTF) document', signature: ascii('{\\rtf') },
  { name: 'a legacy Word document (.doc)', signature: [0xd0, 0xcf, 0x11, 0xe0] },
  { name: 'a ZIP archive or an Office document', signature: [...ascii('PK'), 3, 4] },
  { name: 'a compressed file (gzip)', signature: [0x1f, 0x8b] },
]

function startsWith(bytes: Uint8Array, start: readonly number[]): boolean {
  return start.every((byte, i) => bytes[i] === byte)
}

/** The number of bytes that are sampled or decoded at a time. */
const CHUNK_BYTES = 65_536

/** Detects UTF-16 without a byte order mark. This works for mostly Latin text, where one byte of each pair is zero. */
function detectUtf16WithoutBom(bytes: Uint8Array): Encoding | undefined {
  const sample = bytes.subarray(0, CHUNK_BYTES)
  const zeros = [0, 0]
  sample.forEach((byte, i) => {
    if (byte === 0) (zeros[i % 2] as number)++
  })
  const [even, odd] = zeros as [number, number]
  if (bytes.length % 2 !== 0 || Math.max(even, odd) < sample.length / 4) return undefined
  return even === 0 ? 'utf-16le' : odd === 0 ? 'utf-16be' : undefined
}

/**
 * Handles bytes that are not valid UTF-8. They are either damaged UTF-8 or text in a legacy code page, which must be
 * guessed.
 */
function guessNonUtf8Encoding(bytes: Uint8Array, start: number): DetectedEncoding | string {
  const { foreign, damaged } = countNonAsciiCharacters(bytes)
  if (damaged * 4 <= foreign) {
    const what = damaged === 1 ? 'one character is' : `${formatWithSeparators(damaged)} characters are`
    return { encoding: 'utf-8', start, note: `is damaged: ${what} not valid UTF-8 and will be shown as �` }
  }
  return areHighBytesIsolated(bytes)
    ? {
        encoding: 'windows-1252',
        start,
        note: 'is not UTF-8, so it was read as Windows-1252. If some letters look wrong, save the file as UTF-8',
      }
    : 'uses an unsupported encoding, such as GBK, Shift JIS or Windows-1251. Save the file as UTF-8'
}

function isUtf8(bytes: Uint8Array): boolean {
  const decoder = new TextDecoder('utf-8', { fatal: true })
  try {
    for (const chunk of splitIntoChunks(bytes)) decoder.decode(chunk)
    return true
  } catch {
    return false
  }
}

/** Decodes the bytes as UTF-8, and counts the non-ASCII characters and how many of them are invalid. */
function countNonAsciiCharacters(bytes: Uint8Array): { foreign: number; damaged: number } {
  const decoder = new TextDecoder()
  let [foreign, damaged] = [0, 0]
  for (const chunk of splitIntoChunks(bytes)) {
    const text = decoder.decode(chunk)
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i)
      if (code > 127) foreign++
      if (code === 0xfffd) damaged++
    }
  }
  return { foreign, damaged }
}

/**
 * Splits the bytes at character boundaries. Decoding such chunks separately is much faster than streaming and needs
 * little memory.
 */
function* splitIntoChunks(bytes: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < bytes.length; ) {
    let end = start + CHUNK_BYTES
    while (isContinuationByte(bytes[end])) end++
    yield bytes.subarray(start, end)
    start = end
  }
}

const isContinuationByte = (byte: number | undefined) => byte !== undefined && byte >> 6 === 0b10

/**
 * Whether most non-ASCII bytes stand alone between ASCII bytes. This is typical of Western European text in
 * Windows-1252, where accented letters appear singly, as in "café".
 */
function areHighBytesIsolated(bytes: Uint8Array): boolean {
  let [single, all] = [0, 0]
  for (let i = 0; i < bytes.length; i++) {
    if ((bytes[i] as number) < 128) continue
    all++
    if (!((bytes[i - 1] ?? 0) > 127 || (bytes[i + 1] ?? 0) > 127)) single++
  }
  return single * 2 > all
}

/**
 * The Windows-1252 characters 0x80 to 0x9f. Several versions of Node wrongly decode these bytes as Latin-1 control
 * characters, so `textOf` corrects them with this table.
 */
const WINDOWS_1252_CHARACTERS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

function textOf(bytes: Uint8Array, { encoding, start }: DetectedEncoding): string {
  const text = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes.subarray(start))
  if (encoding !== 'windows-1252') return text
  return text.replace(/[\x80-\x9f]/g, (char) => WINDOWS_1252_CHARACTERS[char.charCodeAt(0) - 0x80] as string)
}
