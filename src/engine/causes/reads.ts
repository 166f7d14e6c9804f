import { isSameData } from '../record/difference.ts'

/** The field names that lead from a node's state to a nested value. */
export type Path = readonly string[]

/**
 * The parts of a value that a handler has read. `parts` holds the fields by name; `listed` is true if the handler
 * enumerated the keys.
 */
export interface Reads {
  readonly parts: Map<string, Reads>
  listed: boolean
}

type Compound = Record<string, unknown>

export const isCompound = (value: unknown): value is Compound =>
  Array.isArray(value) ||
  (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype)

export const valueAt = (state: unknown, path: Path): unknown =>
  path.reduce((value, name) => (isCompound(value) && Object.hasOwn(value, name) ? value[name] : undefined), state)

/** A handler might loop forever on an artificial state, so it is stopped after this many reads. */
const MOST_READS = 300_000

const nothingRead = (): Reads => ({ parts: new Map(), listed: false })

/**
 * Returns a copy of the state that records every field that is read before it is written. The original state is not
 * modified.
 */
export function watched(state: unknown): { readonly copy: unknown; readonly reads: Reads } {
  let left = MOST_READS
  const watch = (value: unknown, reads: Reads): unknown => {
    if (!isCompound(value)) return value
    const met = new Set<string | symbol>()
    const meet = (copy: Compound, name: string | symbol) => {
      if (--left < 0)
        throw new RangeError('The causes of this step cannot be traced, because its code reads too many state fields')
      if (typeof name === 'string' && !met.has(name)) {
        const part = nothingRead()
        met.add(name)
        reads.parts.set(name, part)
        if (Object.hasOwn(copy, name)) copy[name] = watch(copy[name], part)
      }
      return copy
    }
    return new Proxy((Array.isArray(value) ? [...value] : { ...value }) as Compound, {
      get: (copy, name) => Reflect.get(meet(copy, name), name),
      has: (copy, name) => name in meet(copy, name),
      getOwnPropertyDescriptor: (copy, name) => Reflect.getOwnPropertyDescriptor(meet(copy, name), name),
      set(copy, name, written) {
        met.add(name)
        return Reflect.set(copy, name, written)
      },
      ownKeys(copy) {
        reads.listed = true
        return Reflect.ownKeys(copy)
      },
    })
  }
  const reads = nothingRead()
  return { copy: watch(state, reads), reads }
}

/**
 * Returns the paths in `reads` that changed between `before` and `after`. Removes them from `reads`, because this
 * change overwrote any earlier write to them.
 */
export function takeWritten(reads: Reads, before: unknown, after: unknown, path: Path = []): Path[] {
  if (before === after) return []
  if (!isCompound(before) || !isCompound(after)) return [path]
  const written: Path[] = []
  for (const [name, part] of reads.parts) {
    if (before[name] === after[name]) continue
    written.push(...takeWritten(part, before[name], after[name], [...path, name]))
    if (!isCompound(before[name]) || !isCompound(after[name])) reads.parts.delete(name)
  }
  if (reads.listed && !isSameData(Object.keys(before), Object.keys(after))) {
    reads.listed = false
    written.push(path)
  }
  return written
}

/** Reverts the change from `before` to `after` in the current value, and keeps all later changes. */
export function undone(now: unknown, before: unknown, after: unknown): unknown {
  if (before === after) return now
  if (now === after) return before
  if (!isCompound(now) || !isCompound(after)) return now
  if (!isCompound(before)) return before
  const entries = Object.keys({ ...before, ...now })
    .map((name) => [name, undone(now[name], before[name], after[name])] as const)
    .filter(([, value]) => value !== undefined)
  return Array.isArray(now) ? entries.map(([, value]) => value) : Object.fromEntries(entries)
}
