import { MAX_SCENARIO_CHARACTERS } from '../../../../engine/scenario/parse.ts'
import { TEXT_SAMPLE_BYTES } from '../../../../loading/decodeText.ts'
import { findFileKind } from '../../../../loading/fileKind.ts'
import { MAPREDUCE_LIMITS } from '../../../../protocols/mapreduce/config.ts'
import { readStartOfTextFile } from '../../../../store/loading/readTextFile.ts'
import { urlSegmentForFile } from './inputUrl.ts'

/**
 * Decides whether the word counts page should open a dropped file, and returns the file's URL segment if so. The page
 * takes a text file that is too large to simulate, or one dropped on the page itself (`isHere`). Returns undefined for
 * any other file.
 */
export async function urlSegmentForDroppedFile(file: File, isHere: boolean): Promise<string | undefined> {
  if (/\.json$/i.test(file.name) || (!isHere && file.size <= MAPREDUCE_LIMITS.bytes)) return undefined
  // A larger file is not a scenario, and its start shows whether it is a history.
  const text = await readStartOfTextFile(file, file.size > MAX_SCENARIO_CHARACTERS ? TEXT_SAMPLE_BYTES : file.size)
  return findFileKind(file, text) === 'text' ? urlSegmentForFile(file) : undefined
}
