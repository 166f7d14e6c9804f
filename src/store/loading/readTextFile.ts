import { hasEscapedBytes, unescapeDataFile } from '../../engine/input/dataFile.ts'
import { bufferOf } from '../../engine/input/utf8.ts'
import { decodeText, NOT_UTF8_TEXT } from '../../loading/decodeText.ts'

/**
 * Reads a file that the user chose or dropped. Throws an error with a user-facing message if the file cannot be read.
 * @param maxBytes larger files are rejected.
 */
export async function readFileBytes(file: File, maxBytes: number): Promise<Uint8Array> {
  if (file.size > maxBytes) {
    throw new Error(`${file.name} is ${megabytes(file.size)} MB, but the limit is ${megabytes(maxBytes)} MB.`)
  }
  return readBlob(file)
}

/** Like `readFileBytes`, but returns the text, which must not be empty. */
export async function readTextFile(file: File, maxBytes: number): Promise<string> {
  const text = requireText(file, decodeText(await readFileBytes(file, maxBytes)))
  if (text.trim() === '') throw new Error(`${file.name} is empty.`)
  return text
}

/** Returns the text in the first bytes of a file. Throws an error with a user-facing message if it cannot be read. */
export async function readStartOfTextFile(file: File, bytes: number): Promise<string> {
  return requireText(file, decodeText(await readBlob(file.slice(0, bytes)), { isPrefix: file.size > bytes }))
}

/** Decodes a file that kept its bytes for a Python program. Throws an error with a user-facing message if it is no text. */
export function decodeDataFile(file: { name: string; text: string }): { name: string; text: string } {
  const isUtf8Text = !hasEscapedBytes(file.text) && !file.text.includes('\0')
  return isUtf8Text
    ? file
    : { name: file.name, text: requireText(file, decodeText(bufferOf(unescapeDataFile(file.text)))) }
}

async function readBlob(blob: Blob): Promise<Uint8Array> {
  try {
    return new Uint8Array(await blob.arrayBuffer())
  } catch {
    // The file is a folder, or it was moved or locked after the user chose it.
    throw new Error('The browser could not read the file. It may be a folder, or it may have been moved.')
  }
}

function requireText({ name }: Pick<File, 'name'>, text: string | undefined): string {
  if (text === undefined) throw new Error(`${name} ${NOT_UTF8_TEXT}.`)
  return text
}

const megabytes = (bytes: number) => Number((bytes / 1e6).toFixed(1))
