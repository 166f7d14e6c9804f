import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { FileTextsByName } from '../../../engine/scenario/scenario.ts'
import { textInputFiles } from '../../textInput.ts'
import type { MapReduceConfig } from '../config.ts'
import type { JobInputFile } from '../state.ts'
import { serializePairs } from './pairs.ts'

/** Returns the files that a job reads. `texts` holds the contents of the scenario's external files, by path. */
export function jobInputFiles({ input }: Pick<MapReduceConfig, 'input'>, texts: FileTextsByName = {}): JobInputFile[] {
  if (input === undefined) return []
  if (!('pairs' in input)) return textInputFiles(input, texts)
  return input.pairs.map((pairs, i) => ({
    name: `pairs-${i}`,
    data: serializePairs(pairs.map(([key, value]) => [encodeUtf8(key), value])),
  }))
}

export function countInputFiles({ input }: Pick<MapReduceConfig, 'input'>): number {
  if (input === undefined) return 0
  return 'files' in input ? input.files.length : 'pairs' in input ? input.pairs.length : 1
}
