/** What a file's bytes say, or why they say nothing. Both read on after the file's name: `notes.txt is a PDF`. */
export type Decoded =
  | {
      readonly ok: true
      readonly text: string
      /** As people call it: "UTF-8". */
      readonly encoding: string
      /** What the reader should know of how it was read; nothing where that is beyond doubt. */
      readonly note: string | undefined
    }
  | { readonly ok: false; readonly why: string }

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252'

const NAMES: Readonly<Record<Encoding, string>> = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16',
  'utf-16be': 'UTF-16',
  'windows-1252': 'Windows-1252',
}

interface Found {
  readonly encoding: Encoding
  /** Where the text begins: after its byte order mark. */
  readonly start: number
  readonly note?: string
}

/** The text of a file, in whatever encoding its author's program has saved it. */
export function decode(bytes: Uint8Array): Decoded {
  const found = encodingOf(bytes)
  if (typeof found === 'string') return { ok: false, why: found }
  return {
    ok: true,
    text: withLineFeeds(textOf(bytes, found)),
    encoding: NAMES[found.encoding],
    note: found.note,
  }
}

/** The same as UTF-8. What is UTF-8 already is not copied: a text to count may be as large as the memory allows. */
export function decodeToUtf8(
  bytes: Uint8Array<ArrayBuffer>,
):
  | (Omit<Extract<Decoded, { ok: true }>, 'text'> & { readonly bytes: Uint8Array<ArrayBuffer> })
  | Extract<Decoded, { ok: false }> {
  const found = encodingOf(bytes)
  if (typeof found === 'string') return { ok: false, why: found }
  const { start, note } = found
  const encoding = NAMES[found.encoding]
  const isPlain = found.encoding === 'utf-8' && (bytes.includes(LF) || !bytes.includes(CR))
  return isPlain
    ? { ok: true, bytes: bytes.subarray(start), encoding, note }
    : { ok: true, bytes: new TextEncoder().encode(withLineFeeds(textOf(bytes, found))), encoding, note }
}

/** The beginning of a file shows what it is. */
export const HEAD_BYTES = 65_536

/**
 * Where the text begins in a file that can be read piece by piece, by its head: behind its mark. Undefined where the file
 * does not begin as lines in UTF-8, so that it must be looked at as a whole.
 */
export function utf8Start(head: Uint8Array<ArrayBuffer>): number | undefined {
  const decoded = decodeToUtf8(head.subarray(0, head.lastIndexOf(LF) + 1))
  const isPlain = decoded.ok && decoded.note === undefined && decoded.bytes.buffer === head.buffer
  return isPlain && decoded.bytes.length > 0 ? decoded.bytes.byteOffset - head.byteOffset : undefined
}

const [LF, CR] = [10, 13]

/** Lines that end with CR alone, as on the first Macs, end with LF. */
function withLineFeeds(text: string): string {
  return text.includes('\n') ? text : text.replaceAll('\r', '\n')
}

/** How bytes are to be read, or why they are no text. */
function encodingOf(bytes: Uint8Array): Found | string {
  const marked = MARKS.find(({ mark }) => startsWith(bytes, mark))
  if (marked !== undefined && marked.encoding !== 'utf-8') {
    return { encoding: marked.encoding, start: marked.mark.length }
  }
  const kind = KINDS.find(({ signature }) => startsWith(bytes, signature))
  if (kind !== undefined) return `is ${kind.name}, not a text file`
  const start = marked?.mark.length ?? 0
  if (bytes.includes(0)) {
    const encoding = unmarkedUtf16(bytes)
    return encoding === undefined ? 'is not a text file: it contains NUL bytes' : { encoding, start }
  }
  return isUtf8(bytes) ? { encoding: 'utf-8', start } : unmarked(bytes, start)
}

const MARKS: readonly { readonly encoding: Encoding; readonly mark: readonly number[] }[] = [
  { encoding: 'utf-8', mark: [0xef, 0xbb, 0xbf] },
  { encoding: 'utf-16le', mark: [0xff, 0xfe] },
  { encoding: 'utf-16be', mark: [0xfe, 0xff] },
]

const ascii = (text: string) => Array.from(text, (char) => char.charCodeAt(0))

/** What people take for a text, by its first bytes. */
const KINDS: readonly { readonly name: string; readonly signature: readonly number[] }[] = [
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

/** So many bytes are looked at together: they show how a text is written. */
const PIECE = 65_536

/** UTF-16 without a mark, where it is plain: mostly Latin letters, of whose two bytes one is zero. */
function unmarkedUtf16(bytes: Uint8Array): Encoding | undefined {
  const sample = bytes.subarray(0, PIECE)
  const zeros = [0, 0]
  sample.forEach((byte, i) => {
    if (byte === 0) (zeros[i % 2] as number)++
  })
  const [even, odd] = zeros as [number, number]
  if (bytes.length % 2 !== 0 || Math.max(even, odd) < sample.length / 4) return undefined
  return even === 0 ? 'utf-16le' : odd === 0 ? 'utf-16be' : undefined
}

/** Bytes that are no UTF-8 throughout: damaged in places, or in a code page that no byte names. */
function unmarked(bytes: Uint8Array, start: number): Found | string {
  const { foreign, damaged } = charactersOf(bytes)
  if (damaged * 4 <= foreign) {
    const what = damaged === 1 ? 'one character is' : `${damaged.toLocaleString('en')} characters are`
    return { encoding: 'utf-8', start, note: `is damaged: ${what} not valid UTF-8 and will be shown as �` }
  }
  return standSingly(bytes)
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
    for (const piece of piecesOf(bytes)) decoder.decode(piece)
    return true
  } catch {
    return false
  }
}

/** How many characters are not ASCII when bytes are read as UTF-8, and how many of them are no characters. */
function charactersOf(bytes: Uint8Array): { foreign: number; damaged: number } {
  const decoder = new TextDecoder()
  let [foreign, damaged] = [0, 0]
  for (const piece of piecesOf(bytes)) {
    const text = decoder.decode(piece)
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i)
      if (code > 127) foreign++
      if (code === 0xfffd) damaged++
    }
  }
  return { foreign, damaged }
}

/** Pieces that begin with a character: decoding them one by one is much faster than as a stream, and needs little room. */
function* piecesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < bytes.length; ) {
    let end = start + PIECE
    while (isWithinCharacter(bytes[end])) end++
    yield bytes.subarray(start, end)
    start = end
  }
}

const isWithinCharacter = (byte: number | undefined) => byte !== undefined && byte >> 6 === 0b10

/** Whether the bytes above 127 mostly have none beside them, as the accented letters of Western Europe. */
function standSingly(bytes: Uint8Array): boolean {
  let [single, all] = [0, 0]
  for (let i = 0; i < bytes.length; i++) {
    if ((bytes[i] as number) < 128) continue
    all++
    if (!((bytes[i - 1] ?? 0) > 127 || (bytes[i + 1] ?? 0) > 127)) single++
  }
  return single * 2 > all
}

/** What Windows-1252 has where Latin-1 has control characters. Several versions of Node decode it as Latin-1. */
const WINDOWS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

function textOf(bytes: Uint8Array, { encoding, start }: Found): string {
  const text = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes.subarray(start))
  if (encoding !== 'windows-1252') return text
  return text.replace(/[\x80-\x9f]/g, (char) => WINDOWS[char.charCodeAt(0) - 0x80] as string)
}
