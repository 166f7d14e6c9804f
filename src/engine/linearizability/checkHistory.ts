import { HighPrecisionNumber } from '../text/longNumber.ts'
import {
  checkLinearizability,
  type KeyedRegisterOperation,
  type LinearizabilityProgress,
} from './checkLinearizability.ts'
import type { HistoryPrimitiveValue, ParsedHistoryOperation } from './historyOperation.ts'

/** The result of checking a user's history for linearizability. */
export interface HistoryLinearizabilityResult {
  /** Whether the history is linearizable. `null` if there is nothing to check or the search reached its limit. */
  readonly verdict: boolean | null
  /** A valid linearization if the history is linearizable. Otherwise, a set of operations that cannot be linearized. */
  readonly witness: readonly ParsedHistoryOperation[]
  /** The reason why `verdict` is `null`. */
  readonly why?: string
}

/**
 * Checks a history of registers for linearizability. Each register holds `initial` before its first put.
 * @param bound The maximum number of search states for each key.
 */
export function checkHistoryLinearizability(
  operations: readonly ParsedHistoryOperation[],
  initial: HistoryPrimitiveValue | null,
  bound: number,
  onProgress?: (progress: LinearizabilityProgress) => void,
): HistoryLinearizabilityResult {
  const effective = operations.filter(({ isVoid }) => !isVoid)
  if (effective.length === 0) {
    const why =
      operations.length === 0 ? 'the history has no operations' : 'every operation in the history failed without effect'
    return { verdict: null, witness: [], why }
  }
  const first = serializeHistoryValue(initial)
  const { verdict, witness } = checkLinearizability(
    effective.map((item) => toHistoryEntry(item, first)),
    bound,
    onProgress,
  )
  const found = witness.map((index) => effective[index] as ParsedHistoryOperation)
  if (verdict !== null) return { verdict, witness: found }
  return {
    verdict,
    witness: found,
    why: `checking one of the keys needs more than ${bound} search states, which is the limit`,
  }
}

/** Converts an operation for the checker, which represents the initial value of every register as `null`. */
function toHistoryEntry({ given, call, return: end }: ParsedHistoryOperation, initial: string): KeyedRegisterOperation {
  const registerValue = (value: HistoryPrimitiveValue | null) =>
    serializeHistoryValue(value) === initial ? null : serializeHistoryValue(value)
  const key = serializeHistoryValue(given.key)
  const value = registerValue(given.value)
  if (given.do !== 'cas') return { do: given.do, key, value, call, return: end }
  const ok = end === null ? undefined : (given.ok ?? true)
  return { do: 'cas', key, expect: registerValue(given.expect ?? null), value, call, return: end, ok }
}

/** Returns a string for comparing values. The string "1" and the number 1 give different results. */
export function serializeHistoryValue(value: HistoryPrimitiveValue | null): string {
  return value instanceof HighPrecisionNumber ? value.text : JSON.stringify(value)
}
