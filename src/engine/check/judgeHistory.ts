import { LongNumber } from '../text/longNumber.ts'
import type { PlacedOperation, Scalar } from './historyOperation.ts'
import { type HistoryEntry, type Judging, linearizability } from './linearizability.ts'

/** The result of checking a user's history for linearizability. */
export interface HistoryJudgement {
  /** Whether the history is linearizable. `null` if there is nothing to check or the search reached its limit. */
  readonly verdict: boolean | null
  /** A valid linearization if the history is linearizable. Otherwise, a set of operations that cannot be linearized. */
  readonly witness: readonly PlacedOperation[]
  /** The reason why `verdict` is `null`. */
  readonly why?: string
}

/**
 * Checks a history of registers for linearizability. Each register holds `initial` before its first put.
 * @param bound The maximum number of search states for each key.
 */
export function judgeHistory(
  operations: readonly PlacedOperation[],
  initial: Scalar | null,
  bound: number,
  watch?: (progress: Judging) => void,
): HistoryJudgement {
  const judged = operations.filter(({ isVoid }) => !isVoid)
  if (judged.length === 0) {
    const why =
      operations.length === 0 ? 'the history has no operations' : 'every operation in the history failed without effect'
    return { verdict: null, witness: [], why }
  }
  const first = contentOf(initial)
  const { verdict, witness } = linearizability(
    judged.map((one) => entryOf(one, first)),
    bound,
    watch,
  )
  const found = witness.map((index) => judged[index] as PlacedOperation)
  if (verdict !== null) return { verdict, witness: found }
  return {
    verdict,
    witness: found,
    why: `checking one of the keys needs more than ${bound} search states, which is the limit`,
  }
}

/** Converts an operation for the checker, which represents the initial value of every register as `null`. */
function entryOf({ given, call, return: end }: PlacedOperation, initial: string): HistoryEntry {
  const registerValue = (value: Scalar | null) => (contentOf(value) === initial ? null : contentOf(value))
  const key = contentOf(given.key)
  const value = registerValue(given.value)
  if (given.do !== 'cas') return { do: given.do, key, value, call, return: end }
  const ok = end === null ? undefined : (given.ok ?? true)
  return { do: 'cas', key, expect: registerValue(given.expect ?? null), value, call, return: end, ok }
}

/** Returns a string for comparing values. The string "1" and the number 1 give different results. */
export function contentOf(value: Scalar | null): string {
  return value instanceof LongNumber ? value.text : JSON.stringify(value)
}
