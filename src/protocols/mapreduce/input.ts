import type { MapReduceConfig } from './config.ts'
import { writePairs } from './pairs.ts'
import type { InputFile } from './state.ts'
import { toBytes } from './text.ts'

/** The HDFS file name for input that is given as plain text. */
const INPUT = 'input'

/** Returns the files that a job reads. `texts` holds the contents of the scenario's external files, by path. */
export function inputFiles(
  { input }: Pick<MapReduceConfig, 'input'>,
  texts: Readonly<Record<string, string>> = {},
): InputFile[] {
  if (input === undefined) return []
  if ('text' in input) return [{ name: INPUT, data: toBytes(input.text) }]
  if ('file' in input) {
    const name = input.file.slice(input.file.lastIndexOf('/') + 1)
    return [{ name, data: toBytes(texts[input.file] ?? '') }]
  }
  if ('files' in input) return input.files.map(({ name, text }) => ({ name, data: toBytes(text) }))
  return input.pairs.map((pairs, i) => ({
    name: `pairs-${i}`,
    data: writePairs(pairs.map(([key, value]) => [toBytes(key), value])),
  }))
}

export function countFiles({ input }: Pick<MapReduceConfig, 'input'>): number {
  if (input === undefined) return 0
  return 'files' in input ? input.files.length : 'pairs' in input ? input.pairs.length : 1
}
