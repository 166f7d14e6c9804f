// Each task may keep only its share of the job's output. Without this limit, 2,000 tasks that each stay within the limits
// of the sandbox could exhaust the memory together.
import type { FunctionName } from '../failures.ts'
import type { Settings } from '../settings.ts'
import { splitCount } from '../splits.ts'
import type { Pair, Partition, ReduceReport, Split } from '../state.ts'
import { JOB_OUTPUT_BYTES } from './limits.ts'
import { FunctionError } from './sandbox.ts'

function check(name: FunctionName, outputBytes: number, inputBytes: number, tasks: number): void {
  if (outputBytes > JOB_OUTPUT_BYTES.base / tasks + JOB_OUTPUT_BYTES.perInputByte * inputBytes)
    throw new FunctionError({ kind: 'functionStopped', name, line: null, limit: 'output' })
}

/** Returns the result of a map task, or throws a `FunctionError` if user functions made it too large. */
export function checkMapOutput<T extends { readonly output: readonly Partition[] }>(
  result: T,
  { length, fileBytes }: Pick<Split, 'length' | 'fileBytes'>,
  { shape, fileCount, splitBytes }: Pick<Settings, 'shape' | 'fileCount' | 'splitBytes'>,
): T {
  if (shape.own === undefined) return result
  const bytes = result.output.reduce((sum, { data }) => sum + data.length, 0)
  check('map', bytes, length, fileCount * splitCount(fileBytes, splitBytes))
  return result
}

/** Returns the result of a reduce task, or throws a `FunctionError` if user functions made it too large. */
export function checkReduceOutput<T extends { readonly output: readonly Pair[]; readonly report: ReduceReport }>(
  result: T,
  { shape }: Pick<Settings, 'shape'>,
): T {
  if (shape.own === undefined) return result
  // Keys are copied from the input, so only values can grow.
  const bytes = result.output.reduce((sum, [, value]) => sum + String(value).length, 0)
  check('reduce', bytes, result.report.shuffledBytes, shape.reducers)
  return result
}
