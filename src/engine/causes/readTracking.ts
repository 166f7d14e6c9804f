import { areEqualAsJson } from '../record/difference.ts'
import { isObjectOrArray } from '../text/collections.ts'

/** The field names that lead from a node's state to a nested value. */
export type StatePath = readonly string[]

/**
 * The parts of a value that a handler has read. `parts` holds the fields by name; `listed` is true if the handler
 * enumerated the keys.
 */
export interface TrackedFieldReads {
  readonly parts: Map<string, TrackedFieldReads>
  listed: boolean
}

type Compound = Record<string, unknown>

export const isArrayOrPlainObject = (value: unknown): value is Compound =>
  Array.isArray(value) || (isObjectOrArray(value) && Object.getPrototypeOf(value) === Object.prototype)

export const valueAtStatePath = (state: unknown, path: StatePath): unknown =>
  path.reduce(
    (value, name) => (isArrayOrPlainObject(value) && Object.hasOwn(value, name) ? value[name] : undefined),
    state,
  )

/**
 * The handler is rerun on modified states that never occurred in the run, so it might loop forever. It is stopped after
 * this many reads.
 */
const MAX_READS = 300_000

const nothingRead = (): TrackedFieldReads => ({ parts: new Map(), listed: false })

/** Lets a handler use a list in its state without every item being recorded as read. */
interface TrackedList<T> {
  /** The items that the list had before the handler ran. Reading them is not recorded. */
  readonly items: readonly T[]
  /** Returns a longer list. Reading one of its items counts as reading the same position of the original list. */
  concat(added: readonly T[]): readonly T[]
}

const trackedLists = new WeakMap<object, TrackedList<unknown>>()

/**
 * Lets a handler search or extend a long list without recording a read of every item. The handler must never modify the
 * list in place. Returns undefined unless the list comes from `createReadTrackingCopy`.
 */
export const asReadTrackedList = <T>(list: readonly T[]): TrackedList<T> | undefined =>
  trackedLists.get(list) as TrackedList<T> | undefined

/**
 * Returns a copy of the state for a handler to run on, and the record of the fields that the handler reads. A field is
 * not recorded if the handler writes it first. The original state is not modified.
 */
export function createReadTrackingCopy(state: unknown): { readonly copy: unknown; readonly reads: TrackedFieldReads } {
  let readsLeft = MAX_READS
  const watch = (value: unknown, reads: TrackedFieldReads): unknown => {
    if (!isArrayOrPlainObject(value)) return value
    const accessed = new Set<string | symbol>()
    const recordAccess = (copy: Compound, name: string | symbol) => {
      if (--readsLeft < 0)
        throw new RangeError('The causes of this step cannot be traced, because its code reads too many state fields')
      if (typeof name === 'string' && !accessed.has(name)) {
        const part = reads.parts.get(name) ?? nothingRead()
        accessed.add(name)
        reads.parts.set(name, part)
        if (Object.hasOwn(copy, name)) copy[name] = watch(copy[name], part)
      }
      return copy
    }
    const proxy = new Proxy((Array.isArray(value) ? [...value] : { ...value }) as Compound, {
      get: (copy, name) => Reflect.get(recordAccess(copy, name), name),
      has: (copy, name) => name in recordAccess(copy, name),
      getOwnPropertyDescriptor: (copy, name) => Reflect.getOwnPropertyDescriptor(recordAccess(copy, name), name),
      set(copy, name, written) {
        accessed.add(name)
        return Reflect.set(copy, name, written)
      },
      ownKeys(copy) {
        reads.listed = true
        return Reflect.ownKeys(copy)
      },
    })
    if (Array.isArray(value))
      trackedLists.set(proxy, { items: value, concat: (added) => watch([...value, ...added], reads) as unknown[] })
    return proxy
  }
  const reads = nothingRead()
  return { copy: watch(state, reads), reads }
}

/**
 * Finds the fields in `reads` that a step changed (from `before` to `after`), and returns their paths. It also removes
 * these paths from `reads`. The caller goes backward through the steps, and an older write to the same field cannot
 * have affected the read.
 */
export function takeChangedPathsFromReadSet(
  reads: TrackedFieldReads,
  before: unknown,
  after: unknown,
  path: StatePath = [],
): StatePath[] {
  if (before === after) return []
  if (!isArrayOrPlainObject(before) || !isArrayOrPlainObject(after)) return [path]
  const written: StatePath[] = []
  for (const [name, part] of reads.parts) {
    if (before[name] === after[name]) continue
    written.push(...takeChangedPathsFromReadSet(part, before[name], after[name], [...path, name]))
    if (!isArrayOrPlainObject(before[name]) || !isArrayOrPlainObject(after[name])) reads.parts.delete(name)
  }
  if (reads.listed && !areEqualAsJson(Object.keys(before), Object.keys(after))) {
    reads.listed = false
    written.push(path)
  }
  return written
}

/** Returns `current` with one earlier change (from `before` to `after`) undone. All later changes are kept. */
export function revertChange(current: unknown, before: unknown, after: unknown): unknown {
  if (before === after) return current
  if (current === after) return before
  if (!isArrayOrPlainObject(current) || !isArrayOrPlainObject(after)) return current
  if (!isArrayOrPlainObject(before)) return before
  if (Array.isArray(current) && Array.isArray(before)) {
    const items: unknown[] = []
    for (let i = 0; i < Math.max(current.length, before.length); i++) {
      const item = revertChange(current[i], before[i], after[i])
      if (item !== undefined) items.push(item)
    }
    return items
  }
  const entries = Object.keys({ ...before, ...current })
    .map((name) => [name, revertChange(current[name], before[name], after[name])] as const)
    .filter(([, value]) => value !== undefined)
  return Array.isArray(current) ? entries.map(([, value]) => value) : Object.fromEntries(entries)
}
