import { decode } from '../engine/text/decode.ts'
import { useNotices } from './notices.ts'

/**
 * The text of a file that somebody chose or dropped, in whatever encoding it has; a notice says what the user should know
 * of that. Throws, with words for the user, when it cannot be had.
 * @param maxBytes More are not read.
 */
export async function readTextFile(file: File, maxBytes: number): Promise<string> {
  if (file.size > maxBytes) {
    throw new Error(`${file.name} is ${megabytes(file.size)} MB, but the limit is ${megabytes(maxBytes)} MB.`)
  }
  let bytes: ArrayBuffer
  try {
    bytes = await file.arrayBuffer()
  } catch {
    // A folder, or a file that was moved or locked since.
    throw new Error('The browser could not read the file. It may be a folder, or it may have been moved.')
  }
  const decoded = decode(new Uint8Array(bytes))
  if (!decoded.ok) throw new Error(`${file.name} ${decoded.why}.`)
  if (decoded.text.trim() === '') throw new Error(`${file.name} is empty.`)
  const { note } = decoded
  if (note !== undefined) {
    useNotices.getState().show({ kind: 'info', title: `Opened ${file.name}`, lines: [`The file ${note}.`] })
  }
  return decoded.text
}

const megabytes = (bytes: number) => Number((bytes / 1e6).toFixed(1))
