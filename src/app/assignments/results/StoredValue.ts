import { createStore, del, entries, get, update } from 'idb-keyval'
import { findLockOfValue } from '../../../store/drafts/EncryptedStorage.ts'
import { isStorageShared } from '../../../store/drafts/isStorageShared.ts'
import type { Lock } from '../../../store/drafts/passwordLock.ts'
import { encryptedStorage } from '../../../store/drafts/privateStorage.ts'

/** The hand-ins of a large class do not fit into `localStorage`. */
const database = createStore('clusterscope.grading', 'results')

/** Lists the key and the text of every stored value. A blocked storage has none. */
export async function listStoredResults(): Promise<[string, string][]> {
  try {
    return (await entries<string, string>(database)).filter(([, text]) => typeof text === 'string')
  } catch {
    return []
  }
}

function needsConversion(text: string): boolean {
  const lock = findLockOfValue(text)
  return lock === undefined ? isStorageShared : encryptedStorage.isOutdated(lock)
}

/** Encrypts the plain values of a shared storage, and those under a cheap lock. A value that fails stays as it is. */
export async function convertStoredResults(): Promise<void> {
  for (const [key, listed] of await listStoredResults()) {
    // Another tab may have changed the value since it was listed.
    const convert = (text: string | undefined) => {
      const plain = encryptedStorage.decrypt(key, text ?? null)
      if (plain === null) throw new Error('The value is deleted or locked.')
      return encryptedStorage.encrypt(key, plain, text ?? null)
    }
    if (needsConversion(listed)) await update(key, convert, database).catch(() => undefined)
  }
}

export interface StoredFormat<Value> {
  readonly empty: Value
  /** Throws if the text is damaged. */
  parse(text: string): Value
  serialize(value: Value): string
}

/** `locked` means that the page lacks the password, and `refused` that the storage is full or blocked. */
export type StorageProblem = 'locked' | 'damaged' | 'refused'

/**
 * A value in IndexedDB that several tabs may change. A change is a function, which is applied to the stored value in one
 * transaction, so no tab overwrites the work of another. A change that cannot be stored stays in memory.
 */
export class StoredValue<Value> {
  readonly #key: string
  readonly #format: StoredFormat<Value>
  #stored: { readonly text: unknown; readonly value: Value }
  #unsavedChanges: ((value: Value) => Value)[] = []
  /** The stored value with the unsaved changes. */
  value: Value
  problem: StorageProblem | undefined
  missingLock: Lock | undefined

  constructor(key: string, format: StoredFormat<Value>) {
    this.#key = key
    this.#format = format
    this.#stored = { text: undefined, value: format.empty }
    this.value = format.empty
  }

  get hasUnsavedChanges(): boolean {
    return this.#unsavedChanges.length > 0
  }

  /** `apply` must be pure, because it runs again if another tab has changed the value. */
  change(apply: (value: Value) => Value): void {
    this.#unsavedChanges.push(apply)
    this.value = apply(this.value)
  }

  /** Stores the unsaved changes, and reads those of other tabs. Resolves to true if it wrote. Calls must not overlap. */
  async synchronize(): Promise<boolean> {
    const writes = this.hasUnsavedChanges
    let problem: StorageProblem | undefined
    const read = (text: unknown) => {
      problem = this.#read(text)
      if (problem) throw new Error(problem)
    }
    try {
      if (writes) await this.#write(read)
      else read(await get(this.#key, database))
    } catch {
      problem ??= 'refused'
    }
    this.problem = problem
    return writes && problem === undefined
  }

  async #write(read: (text: unknown) => void): Promise<void> {
    let written = this.#stored
    let changeCount = 0
    const replace = (old: unknown) => {
      read(old)
      const text = this.#format.serialize(this.value)
      const replaced = typeof old === 'string' ? old : null
      written = { text: encryptedStorage.encrypt(this.#key, text, replaced), value: this.value }
      changeCount = this.#unsavedChanges.length
      return written.text
    }
    await update(this.#key, replace, database)
    this.#stored = written
    this.#unsavedChanges.splice(0, changeCount)
  }

  #read(text: unknown): StorageProblem | undefined {
    if (text !== this.#stored.text) {
      if (text !== undefined && typeof text !== 'string') return 'damaged'
      this.missingLock = encryptedStorage.findMissingLock(this.#key, text ?? null)
      if (this.missingLock) return 'locked'
      try {
        const plain = text && (encryptedStorage.decrypt(this.#key, text) ?? text)
        this.#stored = { text, value: plain === undefined ? this.#format.empty : this.#format.parse(plain) }
      } catch {
        return 'damaged'
      }
      this.value = this.#unsavedChanges.reduce((value, apply) => apply(value), this.#stored.value)
    }
    return this.hasUnsavedChanges && encryptedStorage.needsPassword ? 'locked' : undefined
  }

  /** Also deletes a value that cannot be read. The next `synchronize` brings back a value that the browser has kept. */
  async delete(): Promise<void> {
    this.#unsavedChanges = []
    this.#stored = { text: undefined, value: this.#format.empty }
    this.value = this.#format.empty
    this.missingLock = undefined
    await del(this.#key, database).catch(() => undefined)
  }
}
