import { formatWithSeparators } from '../engine/text/plural.ts'
import { inflateUpTo } from '../loading/inflateUpTo.ts'
import { MAX_HAND_IN_BYTES } from '../loading/readHandIn.ts'
import { isSystemFile, isZipFile, listZipEntries, type ZipEntry } from '../loading/zipEntries.ts'
import type { HandInFile, RejectedFile } from './grades.ts'

/**
 * The limits of a zip file, including the zip files in it. A student's own (nested) zip file must not use up the
 * class's limit. `bytes` limits the files that stay in memory. `zipBytes` limits the zip files inside, which may be
 * large because of a report, and which are discarded once they are read.
 */
export const ZIP_LIMITS = {
  outer: { bytes: 200e6, zipBytes: 2e9, entries: 50_000 },
  nested: { bytes: 10e6, zipBytes: 100e6, entries: 5_000 },
  depth: 3,
} as const

/** The number of bytes that show whether a file can be a hand-in. */
const HEAD_BYTES = 512

/** Word and OpenDocument files are zip files with one of these entries. */
const OFFICE_ENTRIES = ['[Content_Types].xml', 'mimetype']
const OFFICE_FILE_NAME = /\.(?:docx|pptx|xlsx|od[tps]|pages)$/i
const OFFICE_DOCUMENT_TEXT = 'This file is an Office document, not a hand-in.'

type UnpackedFile = HandInFile | RejectedFile

/** The work that has gone into one of the teacher's files. */
interface Unpacking {
  bytes: number
  zipBytes: number
  entries: number
  pause(): Promise<void>
}

/** Replaces a zip file by the files in it, or by the reason why it cannot be unpacked. */
export async function unpackFile(file: HandInFile, pause: () => Promise<void>): Promise<UnpackedFile[]> {
  return isSystemFile(file.name) ? [] : unpackAtDepth(file, 0, { bytes: 0, zipBytes: 0, entries: 0, pause })
}

async function unpackAtDepth(file: HandInFile, depth: number, work: Unpacking): Promise<UnpackedFile[]> {
  const { name, content } = file
  if (typeof content === 'string' || !isZipFile(content)) return [file]
  const refuse = (reason: string) => [{ file: name, reason }]
  if (depth >= ZIP_LIMITS.depth) return refuse(`Zip files may be nested at most ${ZIP_LIMITS.depth} levels deep.`)
  const limits = depth === 0 ? ZIP_LIMITS.outer : ZIP_LIMITS.nested
  if (depth > 0 && content.length > limits.zipBytes)
    return refuse(`This zip file is larger than ${limits.zipBytes / 1e6} MB, which is the limit within a zip file.`)
  const entries: ZipEntry[] = []
  try {
    for (const entry of listZipEntries(content)) {
      const limit =
        entries.push(entry) > limits.entries
          ? limits.entries
          : work.entries + entries.length > ZIP_LIMITS.outer.entries && ZIP_LIMITS.outer.entries
      if (limit) return refuse(`This zip file exceeds the limit of ${formatWithSeparators(limit)} files.`)
    }
  } catch {
    return refuse('This zip file is cut off or damaged.')
  }
  if (entries.some(({ path }) => OFFICE_ENTRIES.includes(path))) return refuse(OFFICE_DOCUMENT_TEXT)
  work.entries += entries.length
  const before = { ...work }
  const unpacked: UnpackedFile[][] = []
  for (const entry of entries) {
    if (entry.path.endsWith('/') || isSystemFile(entry.path)) continue
    await work.pause()
    const inner = readEntry(`${name}/${entry.path}`, entry, work)
    unpacked.push('reason' in inner ? [inner] : await unpackAtDepth(inner, depth + 1, work))
    for (const kind of ['bytes', 'zipBytes'] as const)
      if (work[kind] - before[kind] > limits[kind])
        return refuse(
          `This zip file unpacks to more than ${formatWithSeparators(limits[kind] / 1e6)} MB, which is the limit.`,
        )
  }
  return entries.length === 0 ? refuse('This zip file is empty.') : unpacked.flat()
}

/** Counts the bytes that really come out, and stops as soon as they show that the file will be rejected. */
function readEntry(name: string, { storage, data }: ZipEntry, work: Unpacking): UnpackedFile {
  // The reports of a whole class would use up the limit before their entries could be read.
  if (OFFICE_FILE_NAME.test(name)) return { file: name, reason: OFFICE_DOCUMENT_TEXT }
  if (storage === 'encrypted') return { file: name, reason: 'This file is protected by a password.' }
  if (storage === 'unsupported')
    return { file: name, reason: 'This file uses an unsupported compression method. Unpack the zip file yourself.' }
  const readUpTo = (maxBytes: number, count?: (bytes: number) => void) => {
    if (storage !== 'stored') return inflateUpTo(data, maxBytes, count).toBytes()
    count?.(Math.min(data.length, maxBytes + 1))
    return data.slice(0, maxBytes + 1)
  }
  try {
    const head = readUpTo(HEAD_BYTES)
    const kind = isZipFile(head) ? 'zipBytes' : 'bytes'
    const count = (bytes: number) => {
      work[kind] += bytes
    }
    const maxBytes = countUsefulBytes(head)
    if (head.length > HEAD_BYTES && head.length <= maxBytes) return { name, content: readUpTo(maxBytes, count) }
    count(head.length)
    return { name, content: head }
  } catch {
    return { file: name, reason: 'This file is damaged, so it cannot be unpacked.' }
  }
}

/** The bytes that may precede the `{` of a hand-in: white space, byte order marks, and the zeros of UTF-16. */
const LEADING_BYTES = [0, 9, 10, 13, 32, 0xef, 0xbb, 0xbf, 0xfe, 0xff]

/** Students often upload a report too. Its first bytes are enough to reject it, so it need not count toward the limit. */
function countUsefulBytes(head: Uint8Array): number {
  if (isZipFile(head)) return ZIP_LIMITS.nested.zipBytes
  const first = head.find((byte) => !LEADING_BYTES.includes(byte))
  return first === undefined || String.fromCharCode(first) === '{' ? MAX_HAND_IN_BYTES : 0
}
