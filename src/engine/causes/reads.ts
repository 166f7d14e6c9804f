import { isSameData } from '../record/difference.ts'

/** The names that lead from a node's state to one of its values. */
export type Path = readonly string[]

/** What a handler has read of a value: its parts by name, and whether it asked which parts there are. */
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

/** On a state that never was, a handler need not come to an end. */
const MOST_READS = 300_000

const nothingRead = (): Reads => ({ parts: new Map(), listed: false })

/** A copy of a state that notes what is read of it before it is written. The state itself stays as it is. */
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

/** Of what was read, what a change has written. It is taken out of `reads`: earlier changes of it were overwritten. */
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

/** A value without what is left in it of an earlier change. */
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
