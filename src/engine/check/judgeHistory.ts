import { LongNumber } from '../text/longNumber.ts'
import type { PlacedOperation, Scalar } from './historyOperation.ts'
import { type HistoryEntry, type Judging, linearizability } from './linearizability.ts'

/** What is true of a history that somebody brought. */
export interface HistoryJudgement {
  /** `null`: there is nothing to judge, or the search gave up. */
  readonly verdict: boolean | null
  /** An order that explains every answer, or the operations that no order explains. */
  readonly witness: readonly PlacedOperation[]
  /** Why there is no verdict. */
  readonly why?: string
}

/**
 * Judges a history of registers, each of which holds `initial` before its first put.
 * @param bound How many configurations of one key are tried.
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

/** For the checker every register begins with `null`. */
function entryOf({ given, call, return: end }: PlacedOperation, initial: string): HistoryEntry {
  const registerValue = (value: Scalar | null) => (contentOf(value) === initial ? null : contentOf(value))
  const key = contentOf(given.key)
  const value = registerValue(given.value)
  if (given.do !== 'cas') return { do: given.do, key, value, call, return: end }
  const ok = end === null ? undefined : (given.ok ?? true)
  return { do: 'cas', key, expect: registerValue(given.expect ?? null), value, call, return: end, ok }
}

/** What is written differently is different: the text "1" is not the number 1. */
export function contentOf(value: Scalar | null): string {
  return value instanceof LongNumber ? value.text : JSON.stringify(value)
}
