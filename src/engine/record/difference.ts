import { isObjectOrArray } from '../text/collections.ts'

/** Two versions of a value, or of the part of it that differs. */
export interface ValueDifference {
  readonly before: unknown
  readonly after: unknown
}

/**
 * A value with more nested entries than this counts as large. A user cannot compare two large versions by eye, so only
 * their differing entries are shown.
 */
const MAX_SMALL_VALUE_LEAVES = 500

/** Whether two values serialize to the same JSON. Shared objects are not traversed. */
export function areEqualAsJson(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (!isObjectOrArray(a) || !isObjectOrArray(b) || Array.isArray(a) !== Array.isArray(b)) return false
  const names = Object.keys(a)
  const others = Object.keys(b)
  return (
    names.length === others.length && names.every((name, i) => name === others[i] && areEqualAsJson(a[name], b[name]))
  )
}

/**
 * Returns only the entries that differ between two versions of a large value, keyed by field name or list index. Large
 * entries are reduced recursively. Returns undefined if both versions are small or have different types, because the
 * full versions then show the change best.
 */
export function diffLargeValues(
  before: unknown,
  after: unknown,
  maxLeaves = MAX_SMALL_VALUE_LEAVES,
): ValueDifference | undefined {
  if (!isObjectOrArray(before) || !isObjectOrArray(after) || Array.isArray(before) !== Array.isArray(after))
    return undefined
  if (!isLarge(before, maxLeaves) && !isLarge(after, maxLeaves)) return undefined
  const found = { before: {} as Record<string, unknown>, after: {} as Record<string, unknown> }
  const [old, current] = Array.isArray(before) ? trimCommonEnds(before, after as unknown as unknown[]) : [before, after]
  for (const name in old) {
    if (!(name in current)) found.before[name] = old[name]
    else if (!areEqualAsJson(old[name], current[name])) {
      const inner = diffLargeValues(old[name], current[name])
      found.before[name] = inner === undefined ? old[name] : inner.before
      found.after[name] = inner === undefined ? current[name] : inner.after
    }
  }
  for (const name in current) if (!(name in old)) found.after[name] = current[name]
  return found
}

type Compound = Readonly<Record<string, unknown>>

function isLarge(value: unknown, maxLeaves: number): boolean {
  let remaining = maxLeaves
  const count = (part: unknown): void => {
    if (!isObjectOrArray(part)) {
      remaining--
      return
    }
    for (const name in part) {
      if (remaining < 0) return
      count(part[name])
    }
  }
  count(value)
  return remaining < 0
}

/**
 * Returns the differing middle parts of two lists, as records keyed by index. Equal items at the start are removed. If
 * the lengths differ, equal items at the end are removed too, because an insertion or deletion has only moved them.
 */
function trimCommonEnds(before: readonly unknown[], after: readonly unknown[]): [Compound, Compound] {
  let start = 0
  const shorter = Math.min(before.length, after.length)
  while (start < shorter && areEqualAsJson(before[start], after[start])) start++
  let moved = 0
  if (before.length !== after.length) {
    while (moved < shorter - start && areEqualAsJson(before.at(-1 - moved), after.at(-1 - moved))) moved++
  }
  const byIndex = (list: readonly unknown[]): Compound =>
    Object.fromEntries(list.slice(start, list.length - moved).map((entry, i) => [start + i, entry]))
  return [byIndex(before), byIndex(after)]
}
