import { parseHistoryValue } from '../../../../engine/linearizability/historyOperation.ts'
import { parseOperationHistory } from '../../../../engine/linearizability/readHistory.ts'
import { formatErrorLines } from '../../../../engine/scenario/createExpectedGotError.ts'
import { checkHistoriesByKey, type KeyHistoryWithVerdict } from './userOperations.ts'

/** The text of a history and the initial value of each key, as the user typed them. An empty `initial` means NIL. */
export interface LinearizabilityCheckInput {
  readonly text: string
  readonly initial: string
}

/** The result of checking a user's history. */
export type LinearizabilityCheckResult =
  | { readonly kind: 'judged'; readonly count: number; readonly histories: readonly KeyHistoryWithVerdict[] }
  /** The history is invalid. `lines` holds the first validation errors, and `more` counts the others. */
  | { readonly kind: 'refused'; readonly lines: readonly string[]; readonly more: number }

/** The page lists this many validation errors, and only counts the rest. */
const MAX_ERRORS = 12

/** Parses a history and checks it for linearizability. */
export function checkUserHistory(
  { text, initial }: LinearizabilityCheckInput,
  onProgress: (share: number) => void,
): LinearizabilityCheckResult {
  const read = parseOperationHistory(text)
  if (!read.ok) {
    const lines = formatErrorLines(read.errors)
    return { kind: 'refused', lines: lines.slice(0, MAX_ERRORS), more: Math.max(0, lines.length - MAX_ERRORS) }
  }
  const histories = checkHistoriesByKey(read.operations, initial === '' ? null : parseHistoryValue(initial), onProgress)
  return { kind: 'judged', count: read.operations.length, histories }
}
