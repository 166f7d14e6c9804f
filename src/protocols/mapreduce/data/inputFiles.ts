import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { MapReduceConfig } from '../config.ts'
import type { JobInputFile } from '../state.ts'
import { serializePairs } from './pairs.ts'

/** The HDFS file name for input that is given as plain text. */
const DEFAULT_INPUT_NAME = 'input'

/** Returns the files that a job reads. `texts` holds the contents of the scenario's external files, by path. */
export function jobInputFiles(
  { input }: Pick<MapReduceConfig, 'input'>,
  texts: Readonly<Record<string, string>> = {},
): JobInputFile[] {
  if (input === undefined) return []
  if ('text' in input) return [{ name: DEFAULT_INPUT_NAME, data: encodeUtf8(input.text) }]
  if ('file' in input) {
    const name = input.file.slice(input.file.lastIndexOf('/') + 1)
    return [{ name, data: encodeUtf8(texts[input.file] ?? '') }]
  }
  if ('files' in input) return input.files.map(({ name, text }) => ({ name, data: encodeUtf8(text) }))
  return input.pairs.map((pairs, i) => ({
    name: `pairs-${i}`,
    data: serializePairs(pairs.map(([key, value]) => [encodeUtf8(key), value])),
  }))
}

export function countInputFiles({ input }: Pick<MapReduceConfig, 'input'>): number {
  if (input === undefined) return 0
  return 'files' in input ? input.files.length : 'pairs' in input ? input.pairs.length : 1
}
