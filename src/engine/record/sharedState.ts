import { isStateDraftProxy } from './draft.ts'

/**
 * The frozen values that are known to contain no node state. A large value is often sent many times, and this cache
 * avoids searching it each time.
 */
const checkedFrozen = new WeakSet<object>()
/** Only values with at least this many nested values are remembered. Searching a smaller value again is cheaper. */
const MIN_PARTS_TO_CACHE = 64
let partsSearched = 0

/** Throws if a message contains, at any depth, a part of its sender's state that could change while it is in flight. */
export function assertMessageSharesNoState(message: unknown): void {
  const path = findDraft(message)
  if (path === undefined) return
  const part = path.length === 0 ? 'The message' : `The message's field "${path.join('.')}"`
  throw new TypeError(`${part} is part of the sender's state. Send a copy instead.`)
}

function findDraft(value: unknown): string[] | undefined {
  partsSearched++
  if (typeof value !== 'object' || value === null) return undefined
  if (isStateDraftProxy(value)) return []
  if (checkedFrozen.has(value)) return undefined
  const partsBefore = partsSearched
  const path = Array.isArray(value) ? findDraftInList(value) : findDraftInRecord(value as Record<string, unknown>)
  if (path === undefined && partsSearched - partsBefore >= MIN_PARTS_TO_CACHE && Object.isFrozen(value))
    checkedFrozen.add(value)
  return path
}

/** Lists get their own loop, because `for…in` turns every index into a string, which slows down large recordings. */
function findDraftInList(list: readonly unknown[]): string[] | undefined {
  for (let i = 0; i < list.length; i++) {
    const path = findDraft(list[i])
    if (path !== undefined) return [String(i), ...path]
  }
  return undefined
}

function findDraftInRecord(record: Record<string, unknown>): string[] | undefined {
  for (const field in record) {
    const path = findDraft(record[field])
    if (path !== undefined) return [field, ...path]
  }
  return undefined
}
