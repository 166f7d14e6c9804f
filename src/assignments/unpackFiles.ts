// The Node.js build of fflate imports modules that a browser bundle of the library does not have.
import { Inflate } from 'fflate/browser'
import { formatWithSeparators } from '../engine/text/plural.ts'
import type { HandInFile, RejectedFile } from './grades.ts'
import { MAX_HAND_IN_BYTES } from './parseHandIn.ts'
import { isZipFile, listZipEntries, type ZipEntry } from './zipEntries.ts'

/** The limits of a zip file, including the zip files in it. A student's own zip file must not use up the class's limit. */
export const ZIP_LIMITS = { bytes: 200e6, nestedBytes: 10e6, entries: 50_000, nestedEntries: 5_000, depth: 3 } as const

/** The data expands at most about 1,000 times, so a limit is never exceeded by more than about 1 MB. */
const INFLATE_CHUNK_BYTES = 1024

/** Whether an operating system has added the file to a folder or zip file. */
const isSystemFile = (path: string): boolean =>
  /(?:^|[\\/])(?:__MACOSX[\\/]|\._[^\\/]*$|(?:\.DS_Store|Thumbs\.db|desktop\.ini)$)/.test(path)

/** Word and OpenDocument files are zip files with one of these entries. */
const OFFICE_ENTRIES = ['[Content_Types].xml', 'mimetype']
const OFFICE_FILE_NAME = /\.(?:docx|pptx|xlsx|od[tps]|pages)$/i
const OFFICE_DOCUMENT_TEXT = 'This file is an Office document, not a hand-in.'

type UnpackedFile = HandInFile | RejectedFile

/** The work that has gone into one of the teacher's files. */
interface Unpacking {
  bytes: number
  entries: number
  pause(): Promise<void>
}

/** Replaces each zip file by the files in it, or by the reason why it cannot be unpacked. */
export async function unpackFiles(files: readonly HandInFile[], pause: () => Promise<void>): Promise<UnpackedFile[]> {
  const unpacked: UnpackedFile[][] = []
  for (const file of files)
    if (!isSystemFile(file.name)) unpacked.push(await unpackFile(file, 0, { bytes: 0, entries: 0, pause }))
  return unpacked.flat()
}

async function unpackFile(file: HandInFile, depth: number, work: Unpacking): Promise<UnpackedFile[]> {
  const { name, content } = file
  if (typeof content === 'string' || !isZipFile(content)) return [file]
  const refuse = (reason: string) => [{ file: name, reason }]
  if (depth >= ZIP_LIMITS.depth) return refuse(`Zip files may be nested at most ${ZIP_LIMITS.depth} levels deep.`)
  const maxBytes = depth === 0 ? ZIP_LIMITS.bytes : ZIP_LIMITS.nestedBytes
  const tooLarge = refuse(`This zip file unpacks to more than ${maxBytes / 1e6} MB, which is the limit.`)
  if (depth > 0 && content.length > maxBytes) return tooLarge
  const maxEntries = depth === 0 ? ZIP_LIMITS.entries : ZIP_LIMITS.nestedEntries
  const entries: ZipEntry[] = []
  try {
    for (const entry of listZipEntries(content)) {
      const limit =
        entries.push(entry) > maxEntries
          ? maxEntries
          : work.entries + entries.length > ZIP_LIMITS.entries && ZIP_LIMITS.entries
      if (limit) return refuse(`This zip file exceeds the limit of ${formatWithSeparators(limit)} files.`)
    }
  } catch {
    return refuse('This zip file is cut off or damaged.')
  }
  if (entries.some(({ path }) => OFFICE_ENTRIES.includes(path))) return refuse(OFFICE_DOCUMENT_TEXT)
  work.entries += entries.length
  const bytesBefore = work.bytes
  const unpacked: UnpackedFile[][] = []
  for (const entry of entries) {
    if (entry.path.endsWith('/') || isSystemFile(entry.path)) continue
    await work.pause()
    const inner = readEntry(`${name}/${entry.path}`, entry, work)
    unpacked.push('reason' in inner ? [inner] : await unpackFile(inner, depth + 1, work))
    if (work.bytes - bytesBefore > maxBytes) return tooLarge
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
  const chunks: Uint8Array[] = []
  let size = 0
  const add = (chunk: Uint8Array) => {
    if (chunk.length > 0) chunks.push(chunk)
    size += chunk.length
    work.bytes += chunk.length
  }
  const inflater = new Inflate(add)
  try {
    for (let at = 0; at < data.length && size <= countUsefulBytes(chunks[0]); at += INFLATE_CHUNK_BYTES) {
      const chunk = data.subarray(at, at + INFLATE_CHUNK_BYTES)
      if (storage === 'stored') add(chunk)
      else inflater.push(chunk, at + chunk.length === data.length)
    }
  } catch {
    return { file: name, reason: 'This file is damaged, so it cannot be unpacked.' }
  }
  const content = new Uint8Array(size)
  let offset = 0
  for (const chunk of chunks) {
    content.set(chunk, offset)
    offset += chunk.length
  }
  return { name, content }
}

/** The bytes that may precede the `{` of a hand-in: white space, byte order marks, and the zeros of UTF-16. */
const LEADING_BYTES = [0, 9, 10, 13, 32, 0xef, 0xbb, 0xbf, 0xfe, 0xff]

/** Students often upload a report too. Its first bytes are enough to reject it, so it need not count toward the limit. */
function countUsefulBytes(head: Uint8Array = new Uint8Array()): number {
  if (isZipFile(head)) return ZIP_LIMITS.nestedBytes
  const first = head.find((byte) => !LEADING_BYTES.includes(byte))
  return first === undefined || String.fromCharCode(first) === '{' ? MAX_HAND_IN_BYTES : 0
}
