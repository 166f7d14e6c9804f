import type { ByteString } from '../../../engine/input/utf8.ts'
import type { PrerecordedMapTask, PrerecordedReduceTask } from './schema.ts'

/** A 32-bit FNV-1a hash of the value's JSON. It detects accidental edits, and is not a signature. */
function checksumOf(value: unknown): string {
  const json = JSON.stringify(value)
  let hash = 0x811c9dc5
  for (let i = 0; i < json.length; i++) hash = Math.imul(hash ^ json.charCodeAt(i), 0x01000193)
  return (hash >>> 0).toString(16).padStart(8, '0')
}

export const checksumOfMapInput = (lines: readonly ByteString[]): string => checksumOf(lines)

export const checksumOfMapTask = ({
  output,
  combined,
  lines,
}: Pick<PrerecordedMapTask, 'output' | 'combined' | 'lines'>): string => checksumOf([output, combined, lines])

export const checksumOfReduceTask = ({ input, output }: Pick<PrerecordedReduceTask, 'input' | 'output'>): string =>
  checksumOf([input, output])
