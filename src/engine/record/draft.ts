/** A list or a record of plain data. */
type Container = Record<PropertyKey, unknown>

/** Asked for this, a draft names itself. */
const SELF = Symbol('draft')

/**
 * A part of a state that a handler has in its hands. What it reads comes from `base`; the first write makes a copy, so
 * `base` stays as it was.
 */
class Draft {
  readonly base: Container
  readonly proxy: Container
  copy: Container | undefined
  /** Parts of this part that were read, by where they stand. */
  #parts: Map<PropertyKey, Draft> | undefined
  /** Where something was written to. */
  #written: Set<PropertyKey> | undefined
  #isFinished = false

  constructor(base: Container) {
    this.base = base
    // What a proxy stands for must be a list where its values are to look like one.
    this.proxy = (Array.isArray(base) ? new Proxy([this], ofLists) : new Proxy(this, ofRecords)) as unknown as Container
  }

  get now(): Container {
    return this.copy ?? this.base
  }

  read(key: PropertyKey): unknown {
    const value = this.now[key]
    // What was written by this handler is new: nobody else holds it.
    if (!isShared(value) || this.#written?.has(key)) return value
    const known = this.#parts?.get(key)
    if (known !== undefined) return known.proxy
    const part = new Draft(value)
    this.#parts ??= new Map()
    this.#parts.set(key, part)
    return part.proxy
  }

  write(key: PropertyKey, value: unknown): void {
    const { now } = this
    const part = this.#parts?.get(key)
    const old = part !== undefined && now[key] === part.base ? part.proxy : now[key]
    if (value !== old || (value === undefined && !(key in now))) this.#change(key)[key] = value
  }

  remove(key: PropertyKey): void {
    if (key in this.now) delete this.#change(key)[key]
  }

  /** What it has become; `base` itself where nothing was written. */
  finish(): Container {
    if (this.#isFinished) return this.now
    this.#isFinished = true
    for (const [key, part] of this.#parts ?? []) {
      const after = part.finish()
      // One that was taken out has been changed in vain, or for the place where it is now.
      if (after !== part.base && this.now[key] === part.base) this.#copied()[key] = after
    }
    for (const key of this.#written ?? []) {
      const value = this.now[key]
      if (isShared(value)) this.#copied()[key] = withoutDrafts(value)
    }
    return this.now
  }

  #change(key: PropertyKey): Container {
    this.#written ??= new Set()
    this.#written.add(key)
    return this.#copied()
  }

  #copied(): Container {
    // Browsers copy a record of hundreds of names a hundred times as fast with `assign` as with a spread.
    this.copy ??= (Array.isArray(this.base) ? this.base.slice() : Object.assign({}, this.base)) as Container
    return this.copy
  }
}

/** Whether others may hold a value, too, and it can change. What is frozen needs no draft. */
function isShared(value: unknown): value is Container {
  return typeof value === 'object' && value !== null && !Object.isFrozen(value)
}

function handlerFor<T extends object>(draftOf: (target: T) => Draft): ProxyHandler<T> {
  const describe = (target: T, key: PropertyKey): PropertyDescriptor | undefined => {
    const draft = draftOf(target)
    const found = Reflect.getOwnPropertyDescriptor(draft.now, key)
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
    has: (target, key) => key in draftOf(target).now,
    ownKeys: (target) => Reflect.ownKeys(draftOf(target).now),
    getOwnPropertyDescriptor: describe,
    getPrototypeOf: (target) => Object.getPrototypeOf(draftOf(target).base) as object | null,
  }
}

const ofRecords = handlerFor((draft: Draft) => draft)
const ofLists = handlerFor(([draft]: Draft[]) => draft as Draft)

/** The draft behind a value; undefined where there is none. */
function draftOf(value: object): Draft | undefined {
  return (value as { [SELF]?: Draft })[SELF]
}

/** Whether a value is a part of a state that a handler has in its hands. */
export function isDraft(value: unknown): boolean {
  return typeof value === 'object' && value !== null && draftOf(value) !== undefined
}

/** A value that a handler has made, with what has become of the drafts that it put into it. */
function withoutDrafts(value: Container): Container {
  const draft = draftOf(value)
  if (draft !== undefined) return draft.finish()
  const clean = (key: PropertyKey) => {
    const inner = value[key]
    if (!isShared(inner)) return
    const after = withoutDrafts(inner)
    if (after !== inner) value[key] = after
  }
  if (Array.isArray(value)) for (let i = 0; i < value.length; i++) clean(i)
  else for (const key in value) clean(key)
  return value
}

/**
 * Runs a handler on a state that others hold, too, and returns the next state. The two share all that the handler did
 * not write to; where it wrote nothing they are the same.
 *
 * The state itself is copied, which for a few fields is cheaper than to watch them. Its lists and records are drafts
 * that copy themselves where the handler writes. What is frozen is handed out as it is.
 */
export function nextState<S>(state: S, handler: (draft: S) => void): S {
  const before = state as Container
  const after: Container = { ...before }
  let fields = 0
  let hasDrafts = false
  for (const field in after) {
    fields++
    const value = after[field]
    if (!isShared(value)) continue
    hasDrafts = true
    after[field] = new Draft(value).proxy
  }
  handler(after as S)
  let isChanged = false
  for (const field in after) {
    fields--
    const value = after[field]
    const now = hasDrafts && isShared(value) ? withoutDrafts(value) : value
    if (now !== value) after[field] = now
    if (now !== before[field] || (now === undefined && !(field in before))) isChanged = true
  }
  return isChanged || fields !== 0 ? (after as S) : state
}
