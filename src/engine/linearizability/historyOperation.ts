import { type HighPrecisionNumber, parseExactNumber } from '../text/longNumber.ts'

/** A client id, key or value in a history of operations. Types matter: the string "1" differs from the number 1. */
export type HistoryPrimitiveValue = string | number | boolean | HighPrecisionNumber

/** An operation as it is written in a history file. */
export interface RawHistoryOperation {
  readonly client?: HistoryPrimitiveValue
  readonly do: 'put' | 'get' | 'cas'
  readonly key: HistoryPrimitiveValue
  /** The value that a compare-and-set expects to replace. */
  readonly expect?: HistoryPrimitiveValue | null
  readonly value: HistoryPrimitiveValue | null
  readonly ok?: boolean
  readonly call: number | HighPrecisionNumber
  readonly return: number | HighPrecisionNumber | null
}

/** An operation from a history file, with its line number and its position in time. */
export interface ParsedHistoryOperation {
  /** The line of the file on which the operation starts. */
  readonly line: number
  readonly given: RawHistoryOperation
  /**
   * The positions of the call and the return in the time order of the history. `return` is `null` if the outcome is
   * unknown.
   */
  readonly call: number
  readonly return: number | null
  /** Whether the operation is known to have had no effect, so the checker ignores it (Jepsen's `:fail`). */
  readonly isVoid: boolean
}

/** Parses a value typed by the user: `0` is a number, `a` is a string, and `null` or `nil` is NIL. */
export function parseHistoryValue(typed: string): HistoryPrimitiveValue | null {
  if (/^-?\d+(?:\.\d+)?$/.test(typed)) return parseExactNumber(typed)
  if (typed === 'true' || typed === 'false') return typed === 'true'
  return typed === 'null' || typed === 'nil' ? null : typed
}
