import type { ByteString } from '../../../engine/input/utf8.ts'
import { fnv1aHash } from '../../../engine/text/fnv1aHash.ts'
import {
  filesOfPythonJob,
  type PrerecordedMapTask,
  type PrerecordedReduceTask,
  type PythonJob,
  type PythonProgram,
} from './schema.ts'

/** A 32-bit FNV-1a hash of the value's JSON. It detects accidental edits, and is not a signature. */
function checksumOf(value: unknown): string {
  return fnv1aHash(JSON.stringify(value)).toString(16).padStart(8, '0')
}

export const checksumOfMapInput = (lines: readonly ByteString[]): string => checksumOf(lines)

export const checksumOfMapTask = ({
  output,
  combined,
  lines,
}: Pick<PrerecordedMapTask, 'output' | 'combined' | 'lines'>): string => checksumOf([output, combined, lines])

export const checksumOfReduceTask = ({ input, output }: Pick<PrerecordedReduceTask, 'input' | 'output'>): string =>
  checksumOf([input, output])

export const checksumOfPythonJob = (job: PythonJob): string =>
  checksumOf([filesOfPythonJob(job).map(({ name, text }) => [name, text]), job.mappers, job.reducers, job.options])

export const checksumOfPythonProgram = ({ kind, file, helpers, mappers, reducers, ...rest }: PythonProgram): string =>
  checksumOf([kind, [file, ...helpers].map(({ name, text }) => [name, text]), mappers, reducers, rest.arguments])
