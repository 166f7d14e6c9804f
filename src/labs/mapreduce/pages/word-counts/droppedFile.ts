import { looksLikeHistory } from '../../../../engine/linearizability/readHistory.ts'
import { decodeTextFile, FILE_TYPE_SAMPLE_BYTES } from '../../../../engine/text/decode.ts'
import { MAPREDUCE_LIMITS } from '../../../../protocols/mapreduce/config.ts'
import { urlSegmentForFile } from './inputUrl.ts'

/**
 * Decides whether the word counts page should open a dropped file, and returns the file's URL segment if so. The page
 * takes a text file that is too large to simulate, or one dropped on the page itself (`isHere`). Returns undefined for
 * any other file.
 */
export async function urlSegmentForDroppedFile(file: File, isHere: boolean): Promise<string | undefined> {
  if (/\.json$/i.test(file.name) || (!isHere && file.size <= MAPREDUCE_LIMITS.bytes)) return undefined
  const read = await file
    .slice(0, FILE_TYPE_SAMPLE_BYTES)
    .arrayBuffer()
    .catch(() => undefined)
  // Reading fails if the user dropped a folder. Leave it to the default drop handler, which reports the error.
  if (read === undefined) return undefined
  const head = new Uint8Array(read)
  const decoded = decodeTextFile(head.subarray(0, head.lastIndexOf(10) + 1 || head.length))
  if (!decoded.ok) throw new Error(`${file.name} ${decoded.why}.`)
  const isOther = /^\s*\{/.test(decoded.text) || looksLikeHistory(decoded.text)
  return isOther ? undefined : urlSegmentForFile(file)
}
