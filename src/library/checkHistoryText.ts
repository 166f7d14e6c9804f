import { checkHistoryLinearizability, serializeHistoryValue } from '../engine/linearizability/checkHistory.ts'
import type { LinearizabilityProgress } from '../engine/linearizability/checkLinearizability.ts'
import type {
  HistoryPrimitiveValue,
  ParsedHistoryOperation,
  RawHistoryOperation,
} from '../engine/linearizability/historyOperation.ts'
import { parseOperationHistory } from '../engine/linearizability/readHistory.ts'
import { decodeText } from '../loading/decodeText.ts'
import { InputError } from './inputError.ts'

/**
 * The maximum number of partial operation orders that the checker tries for one key. Reaching this limit takes a few
 * seconds.
 */
const MAX_CONFIGURATIONS_PER_KEY = 2_000_000

/**
 * Checks a history of reads and writes for linearizability. Returns the result as JSON, without rounding its numbers.
 * If the checker cannot decide, `why` gives the reason. Throws an InputError if the history is invalid.
 */
export function parseHistoryAndCheckLinearizability(
  history: string,
  initial: HistoryPrimitiveValue | null,
  onProgress?: (progress: LinearizabilityProgress) => void,
): { json: string; why: string | undefined } {
  const read = parseOperationHistory(decodeText(history))
  if (!read.ok) throw new InputError(read.errors)
  const { verdict, witness, why } = checkHistoryLinearizability(
    read.operations,
    initial,
    MAX_CONFIGURATIONS_PER_KEY,
    onProgress,
  )
  const found = { verdict, operations: read.operations.length, ...(why !== undefined && { why }) }
  return { json: `${JSON.stringify(found).slice(0, -1)},"witness":[${witness.map(formatOperationJson).join()}]}`, why }
}

/** Formats an operation as JSON exactly as it was given, without rounding its numbers. */
function formatOperationJson({ line, given }: ParsedHistoryOperation): string {
  const fields = Object.entries({ line, ...given } satisfies RawHistoryOperation & { line: number })
  const known = fields.filter(([, value]) => value !== undefined)
  return `{${known.map(([name, value]) => `"${name}":${serializeHistoryValue(value as HistoryPrimitiveValue | null)}`).join()}}`
}
