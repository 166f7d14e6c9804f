import { isObjectOrArray } from '../text/collections.ts'
import type { ValidationError } from './createExpectedGotError.ts'

/** The maximum nesting depth of lists and objects. No valid file is this deep, and the call stack allows far more. */
export const MAX_NESTING_DEPTH = 100

/** Detects nesting that would overflow the stack of recursive code. `JSON.parse` itself accepts such nesting. */
export function validateNestingDepth(document: unknown): ValidationError | undefined {
  if (!isDeeperThan(MAX_NESTING_DEPTH, document)) return undefined
  return { path: '', text: `lists and objects are nested more than ${MAX_NESTING_DEPTH} levels deep` }
}

function isDeeperThan(levels: number, value: unknown): boolean {
  if (!isObjectOrArray(value)) return false
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(levels - 1, inner))
}
