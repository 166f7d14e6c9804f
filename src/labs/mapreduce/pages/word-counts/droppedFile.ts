import { looksLikeHistory } from '../../../../engine/linearizability/readHistory.ts'
import { decodeTextFile, FILE_SNIFF_BYTES } from '../../../../engine/text/decode.ts'
import { MAPREDUCE_LIMITS } from '../../../../protocols/mapreduce/config.ts'
import { urlSegmentForFile } from './inputUrl.ts'

/**
 * Returns the URL segment for a text file that is too large to simulate or was dropped on the word counts page. Returns
 * undefined for any other file.
 */
export async function urlSegmentForDroppedFile(file: File, isHere: boolean): Promise<string | undefined> {
  if (/\.json$/i.test(file.name) || (!isHere && file.size <= MAPREDUCE_LIMITS.bytes)) return undefined
  const read = await file
    .slice(0, FILE_SNIFF_BYTES)
    .arrayBuffer()
    .catch(() => undefined)
  // The read fails for a folder. The next handler that tries to read it reports the error.
  if (read === undefined) return undefined
  const head = new Uint8Array(read)
  const decoded = decodeTextFile(head.subarray(0, head.lastIndexOf(10) + 1 || head.length))
  if (!decoded.ok) throw new Error(`${file.name} ${decoded.why}.`)
  const isOther = /^\s*\{/.test(decoded.text) || looksLikeHistory(decoded.text)
  return isOther ? undefined : urlSegmentForFile(file)
}
