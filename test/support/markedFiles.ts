import { unzipSync } from 'fflate'
import { MARK } from '../property/privateLectures.ts'
import { dumpPdfObjects } from './pdfFiles.ts'

/** Returns all text in a file, including that of the PDFs and zip entries inside it. */
export async function decodeFile(bytes: Uint8Array): Promise<string> {
  const text = Buffer.from(bytes).toString('latin1')
  if (text.startsWith('%PDF')) return dumpPdfObjects(bytes)
  const inner = text.startsWith('PK')
    ? Object.values(unzipSync(bytes))
    : Array.from(text.matchAll(/"(JVBER[\w+/=]+)"/g), ([, base64]) => Buffer.from(base64, 'base64'))
  return [text, ...(await Promise.all(inner.map(decodeFile)))].join('\n')
}

const toHex = (encoding: BufferEncoding) => Buffer.from(MARK, encoding).toString('hex')

/** A PDF writes text in hexadecimal, and the invisible fonts of a page list each letter on its own. */
const FORMS = [MARK, toHex('latin1'), toHex('utf16le').slice(0, -2), '> <0071>']

/** Returns the first mark with the text around it, or undefined. */
export function findMark(decoded: string): string | undefined {
  const text = decoded.toLowerCase()
  const at = FORMS.map((form) => text.indexOf(form)).find((index) => index >= 0)
  return at === undefined ? undefined : decoded.slice(Math.max(0, at - 80), at + 40)
}
