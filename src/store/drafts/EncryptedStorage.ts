import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js'
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { managedNonce } from '@noble/ciphers/utils.js'
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import type { TextStorage } from './browserStorage.ts'
import { createLock, type Lock, openLock, strengthenLock } from './passwordLock.ts'

/** An encrypted value is `PREFIX` + lock + `:` + ciphertext. Format 1 differs only in its locks. */
const PREFIX = 'clusterscope-encrypted/2:'
const HEADER = /^clusterscope-encrypted\/[12]:([^:]*):/

/** Returns undefined for a value that is not encrypted. */
export const findLockOfValue = (stored: string | null): Lock | undefined => HEADER.exec(stored ?? '')?.[1]

/**
 * Encrypts the values of another storage with a password. The keys exist only in this page's memory. The cipher is
 * synchronous, unlike the browser's own, so a value is stored before the page can close.
 */
export class EncryptedStorage implements TextStorage {
  readonly #storage: () => TextStorage
  readonly #encryptsNewValues: boolean
  /** A user who has forgotten a password chooses another. The older values stay, and open with the older password. */
  readonly #keys = new Map<Lock, Uint8Array>()
  /** For each open lock, the lock under which its values are written. They differ if the open lock is too cheap. */
  readonly #successors = new Map<Lock, Lock>()
  #lockOfNewValues: Lock | undefined

  /** @param encryptsNewValues false if no other page can read the storage. An encrypted value still stays encrypted. */
  constructor(storage: () => TextStorage, encryptsNewValues = true) {
    this.#storage = storage
    this.#encryptsNewValues = encryptsNewValues
  }

  get length(): number {
    return this.#storage().length
  }

  key(index: number): string | null {
    return this.#storage().key(index)
  }

  /** Returns null for a value whose password is missing, and a value that is not encrypted as it is. */
  getItem(name: string): string | null {
    return this.decrypt(name, this.#storage().getItem(name))
  }

  /** Like `getItem`, for a value that the caller keeps in another storage. */
  decrypt(name: string, stored: string | null): string | null {
    const lock = findLockOfValue(stored)
    if (stored === null || lock === undefined) return stored
    const ciphertext = fromBase64url(stored.replace(HEADER, ''))
    return this.#keys.has(lock) ? strFromU8(inflateSync(this.createCipher(lock, name).decrypt(ciphertext))) : null
  }

  /** Throws if the password is missing, so it never overwrites a value that it cannot read. */
  setItem(name: string, text: string): void {
    this.#storage().setItem(name, this.encrypt(name, text, this.#storage().getItem(name)))
  }

  /** Like `setItem`, but returns the value that must take the place of `replaced`. */
  encrypt(name: string, text: string, replaced: string | null): string {
    const oldLock = findLockOfValue(replaced)
    if (oldLock === undefined && !this.#encryptsNewValues) return text
    const lock = (oldLock === undefined ? this.#lockOfNewValues : this.#successors.get(oldLock)) ?? ''
    // Compression makes up for base64, so that an encrypted value fits where the plain value was.
    const ciphertext = this.createCipher(lock, name).encrypt(deflateSync(strToU8(text), { level: 1 }))
    return `${PREFIX}${lock}:${toBase64url(ciphertext)}`
  }

  removeItem(name: string): void {
    this.#storage().removeItem(name)
  }

  /** Throws if the lock is not open. A ciphertext opens only under the same `name`. */
  createCipher(lock: Lock, name: string): Record<'encrypt' | 'decrypt', (bytes: Uint8Array) => Uint8Array> {
    const key = this.#keys.get(lock)
    if (key === undefined) throw new Error('The password is missing.')
    return managedNonce(xchacha20poly1305)(key, strToU8(name))
  }

  /** Undefined until the user has entered a password. */
  get lockOfNewValues(): Lock | undefined {
    return this.#lockOfNewValues
  }

  /** Whether a new value cannot be stored before the user enters a password. */
  get needsPassword(): boolean {
    return this.#encryptsNewValues && this.#lockOfNewValues === undefined
  }

  listOpenLocks(): Lock[] {
    return [...this.#keys.keys()]
  }

  isOpen(lock: Lock): boolean {
    return this.#keys.has(lock)
  }

  /** Returns undefined if the value is missing or not encrypted, or if the storage is blocked. */
  findLock(name: string): Lock | undefined {
    try {
      return findLockOfValue(this.#storage().getItem(name))
    } catch {
      return undefined
    }
  }

  /** Returns the lock of a value that cannot be read yet. `stored` is the value, if it is in another storage. */
  findMissingLock(name: string, stored?: string | null): Lock | undefined {
    const lock = stored === undefined ? this.findLock(name) : findLockOfValue(stored)
    return lock === undefined || this.#keys.has(lock) ? undefined : lock
  }

  /** Whether the lock is open, and writing its values again would give them a stronger lock. */
  isOutdated(lock: Lock | undefined): boolean {
    return lock !== undefined && (this.#successors.get(lock) ?? lock) !== lock
  }

  /** Opens a lock, or creates a new lock if none is given. Resolves to false for a wrong password. */
  async unlock(password: string, wanted?: Lock): Promise<boolean> {
    const opened = await (wanted === undefined ? createLock(password) : openLock(password, wanted))
    if (opened === undefined) return false
    const successor = await strengthenLock(password, opened)
    for (const { lock, key } of [opened, successor]) {
      this.#keys.set(lock, key)
      this.#successors.set(lock, successor.lock)
    }
    this.#lockOfNewValues ??= successor.lock
    return true
  }
}
