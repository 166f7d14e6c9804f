import { decodeTextFile } from '../../engine/text/decode.ts'
import { showInfoNotice } from '../notices.ts'

/**
 * Reads a file that the user chose or dropped, and detects its encoding. Shows a notice if the encoding needs the
 * user's attention. Throws an error with a user-facing message if the file cannot be read.
 * @param maxBytes larger files are rejected.
 */
export async function readTextFile(file: File, maxBytes: number): Promise<string> {
  if (file.size > maxBytes) {
    throw new Error(`${file.name} is ${megabytes(file.size)} MB, but the limit is ${megabytes(maxBytes)} MB.`)
  }
  let bytes: ArrayBuffer
  try {
    bytes = await file.arrayBuffer()
  } catch {
    // The file is a folder, or it was moved or locked after the user chose it.
    throw new Error('The browser could not read the file. It may be a folder, or it may have been moved.')
  }
  const decoded = decodeTextFile(new Uint8Array(bytes))
  if (!decoded.ok) throw new Error(`${file.name} ${decoded.why}.`)
  if (decoded.text.trim() === '') throw new Error(`${file.name} is empty.`)
  const { note } = decoded
  if (note !== undefined) {
    showInfoNotice(`Opened ${file.name}`, [`The file ${note}.`])
  }
  return decoded.text
}

const megabytes = (bytes: number) => Number((bytes / 1e6).toFixed(1))
