import { copyRecordWithStructuralSharing } from './sharedTable.ts'

/** An array or object of plain data. */
type Container = Record<PropertyKey, unknown>

/** Reading this key from a proxy returns its `Draft`. */
const SELF = Symbol('draft')

/**
 * A copy-on-write wrapper around one array or object of a node's state. Reads come from `base`. The first write makes a
 * copy, so `base` never changes.
 */
class Draft {
  readonly base: Container
  readonly proxy: Container
  copy: Container | undefined
  /** The drafts of the nested values that have been read, by key. */
  #children: Map<PropertyKey, Draft> | undefined
  /** The keys that have been written. */
  #written: Set<PropertyKey> | undefined
  #isFinished = false
  /** Whether large objects in this draft are copied with `copyRecordWithStructuralSharing`, which avoids copying every entry. */
  readonly #sharesTables: boolean

  constructor(base: Container, sharesTables: boolean) {
    this.base = base
    this.#sharesTables = sharesTables
    // A proxy behaves as an array only if its target is an array.
    this.proxy = (Array.isArray(base)
      ? new Proxy([this], arrayProxyHandler)
      : new Proxy(this, objectProxyHandler)) as unknown as Container
  }

  get current(): Container {
    return this.copy ?? this.base
  }

  /** Whether the handler cannot have changed this value: it wrote no key and holds no nested draft. */
  get isUntouched(): boolean {
    return this.copy === undefined && this.#children === undefined
  }

  read(key: PropertyKey): unknown {
    const value = this.current[key]
    // Primitive and frozen values need no copy-on-write wrapper. Neither does a value that this handler wrote, because
    // no earlier state shares it.
    if (!needsDraft(value) || this.#written?.has(key)) return value
    const known = this.#children?.get(key)
    if (known !== undefined) return known.proxy
    const child = new Draft(value, this.#sharesTables)
    this.#children ??= new Map()
    this.#children.set(key, child)
    return child.proxy
  }

  write(key: PropertyKey, value: unknown): void {
    const { current } = this
    const child = this.#children?.get(key)
    const old = child !== undefined && current[key] === child.base ? child.proxy : current[key]
    if (value !== old || (value === undefined && !(key in current))) this.#change(key)[key] = value
  }

  remove(key: PropertyKey): void {
    if (key in this.current) delete this.#change(key)[key]
  }

  /** Returns the final value, which is `base` itself if nothing was written. */
  finish(): Container {
    if (this.#isFinished) return this.current
    this.#isFinished = true
    for (const [key, child] of this.#children ?? []) {
      const after = child.finish()
      // Store the changes to a nested value only if that value is still at its original key. If the handler moved the
      // value to another key, the loop over the written keys below stores the changes.
      if (after !== child.base && this.current[key] === child.base) this.#copied()[key] = after
    }
    for (const key of this.#written ?? []) {
      const value = this.current[key]
      if (needsDraft(value)) this.#copied()[key] = withoutDrafts(value)
    }
    return this.current
  }

  #change(key: PropertyKey): Container {
    this.#written ??= new Set()
    this.#written.add(key)
    return this.#copied()
  }

  #copied(): Container {
    this.copy ??= shallowCopy(this.base, this.#sharesTables)
    return this.copy
  }
}

function shallowCopy(value: Container, sharesTables: boolean): Container {
  if (Array.isArray(value)) return value.slice() as unknown as Container
  // Browsers copy an object with hundreds of keys about 100 times faster with `assign` than with a spread.
  return sharesTables ? copyRecordWithStructuralSharing(value) : Object.assign({}, value)
}

/** Whether a value is a mutable object that may be shared. Frozen objects need no draft. */
function needsDraft(value: unknown): value is Container {
  return typeof value === 'object' && value !== null && !Object.isFrozen(value)
}

function handlerFor<T extends object>(draftOf: (target: T) => Draft): ProxyHandler<T> {
  const describe = (target: T, key: PropertyKey): PropertyDescriptor | undefined => {
    const draft = draftOf(target)
    const found = Reflect.getOwnPropertyDescriptor(draft.current, key)
    if (found === undefined) return undefined
    const configurable = !(key === 'length' && Array.isArray(draft.base))
    return { value: draft.read(key), writable: true, enumerable: found.enumerable === true, configurable }
  }
  return {
    get: (target, key) => (key === SELF ? draftOf(target) : draftOf(target).read(key)),
    set(target, key, value) {
      draftOf(target).write(key, value)
      return true
    },
    deleteProperty(target, key) {
      draftOf(target).remove(key)
      return true
    },
    has: (target, key) => key in draftOf(target).current,
    ownKeys: (target) => Reflect.ownKeys(draftOf(target).current),
    getOwnPropertyDescriptor: describe,
    getPrototypeOf: (target) => Object.getPrototypeOf(draftOf(target).base) as object | null,
  }
}

const objectProxyHandler = handlerFor((draft: Draft) => draft)
const arrayProxyHandler = handlerFor(([draft]: Draft[]) => draft as Draft)

/** Returns the draft behind a proxy, or undefined if the value is not a draft proxy. */
function draftOf(value: object): Draft | undefined {
  return (value as { [SELF]?: Draft })[SELF]
}

/** Whether a value is a draft proxy for part of a node's state. */
export function isStateDraftProxy(value: unknown): boolean {
  return typeof value === 'object' && value !== null && draftOf(value) !== undefined
}

/**
 * Returns the same data without its draft proxy where possible, so that a handler can scan a long list or table
 * quickly. Earlier recorded states share the result, so never modify it or store its nested objects.
 */
export function unwrapDraftForReading<V extends object>(value: V): Readonly<V> {
  const draft = draftOf(value)
  return draft?.isUntouched ? (draft.base as V) : value
}

/**
 * A handler may put draft proxies inside a new array or object. This replaces each such proxy, at any depth, with its
 * final plain value.
 */
function withoutDrafts(value: Container): Container {
  const draft = draftOf(value)
  if (draft !== undefined) return draft.finish()
  const clean = (key: PropertyKey) => {
    const inner = value[key]
    if (!needsDraft(inner)) return
    const after = withoutDrafts(inner)
    if (after !== inner) value[key] = after
  }
  if (Array.isArray(value)) for (let i = 0; i < value.length; i++) clean(i)
  else for (const key in value) clean(key)
  return value
}

/**
 * Runs a handler without mutating `state`, and returns the next state. The two states share everything that the handler
 * did not write. If it wrote nothing, `state` itself is returned.
 *
 * The top level is copied, which is cheaper than a proxy for a few fields. Nested arrays and objects become
 * copy-on-write drafts. Frozen values are passed to the handler directly.
 *
 * @param tableFields The state fields whose large records become shared tables (`Protocol.tableFields`).
 */
export function produceNextState<S>(state: S, handler: (draft: S) => void, tableFields?: readonly string[]): S {
  const before = state as Container
  const after: Container = { ...before }
  let fields = 0
  let hasDrafts = false
  for (const field in after) {
    fields++
    const value = after[field]
    if (!needsDraft(value)) continue
    hasDrafts = true
    after[field] = new Draft(value, tableFields?.includes(field) === true).proxy
  }
  handler(after as S)
  let isChanged = false
  for (const field in after) {
    fields--
    const value = after[field]
    const now = hasDrafts && needsDraft(value) ? withoutDrafts(value) : value
    if (now !== value) after[field] = now
    if (now !== before[field] || (now === undefined && !(field in before))) isChanged = true
  }
  return isChanged || fields !== 0 ? (after as S) : state
}
