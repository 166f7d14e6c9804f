import {
  type HistoryScalar,
  type ParsedHistoryOperation,
  parseHistoryScalar,
  type RawHistoryOperation,
} from '../engine/check/historyOperation.ts'
import { checkRegisterHistory, serializeHistoryScalar } from '../engine/check/judgeHistory.ts'
import type { LinearizabilityProgress } from '../engine/check/linearizability.ts'
import { HISTORY_LIMITS, readHistory } from '../engine/check/readHistory.ts'
import type { Option, Options } from './arguments.ts'
import { InputError, readInput } from './input.ts'
import { writeJson } from './output.ts'
import { Progress } from './progress.ts'

/** Trying this many configurations takes a few seconds. */
const BOUND = 2_000_000

export const linearizableOptions = {
  initial: {
    default: 'null',
    description: 'the value of a key before its first write, such as 0 (a number), a (a string) or null (no value)',
  },
} satisfies Record<string, Option>

/** `linearizable FILE`: checks whether a history of register operations is linearizable. */
export async function linearizable(file: string, options: Options): Promise<number> {
  const progress = new Progress()
  const { json, why } = judge(
    await readInput(file, HISTORY_LIMITS.bytes),
    parseHistoryScalar(options.initial ?? linearizableOptions.initial.default),
    ({ done, keys, configurations }) =>
      progress.report(
        () =>
          `${done} of ${keys} keys checked; ${configurations.toLocaleString('en')} operation orders tried for the current key`,
      ),
  )
  progress.end()
  if (why !== undefined) console.error(`Linearizability could not be decided: ${why}`)
  await writeJson(json)
  return 0
}

/**
 * Checks a history for linearizability. Returns the result as JSON, with numbers at full precision, and the reason if
 * there is no verdict. Throws an InputError with all validation errors.
 */
export function judge(
  history: string,
  initial: HistoryScalar | null,
  watch?: (progress: LinearizabilityProgress) => void,
): { json: string; why: string | undefined } {
  const read = readHistory(history)
  if (!read.ok) throw new InputError(read.faults)
  const { verdict, witness, why } = checkRegisterHistory(read.operations, initial, BOUND, watch)
  const found = { verdict, operations: read.operations.length, ...(why !== undefined && { why }) }
  return { json: `${JSON.stringify(found).slice(0, -1)},"witness":[${witness.map(jsonOf).join()}]}`, why }
}

/** Formats an operation as JSON exactly as it was given, without rounding its numbers. */
function jsonOf({ line, given }: ParsedHistoryOperation): string {
  const fields = Object.entries({ line, ...given } satisfies RawHistoryOperation & { line: number })
  const known = fields.filter(([, value]) => value !== undefined)
  return `{${known.map(([name, value]) => `"${name}":${serializeHistoryScalar(value as HistoryScalar | null)}`).join()}}`
}
