import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js'
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { bytesToHex, managedNonce, randomBytes } from '@noble/ciphers/utils.js'
import { scryptAsync } from '@noble/hashes/scrypt.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import type { TextStorage } from './browserStorage.ts'

/** An encrypted value is `PREFIX` + lock + `:` + ciphertext. Stored drafts depend on this form and on `SCRYPT_COST`. */
const PREFIX = 'clusterscope-encrypted/1:'
const SCRYPT_COST = { N: 2 ** 16, r: 8, p: 1, dkLen: 32 } as const
const SALT_bytes = 16

/** Identifies a password without revealing it: the salt, a dot, and a hash of the key. */
export type Lock = string

async function deriveKey(password: string, salt: string): Promise<{ lock: Lock; key: Uint8Array }> {
  const key = await scryptAsync(password.normalize('NFKC'), salt, SCRYPT_COST)
  return { lock: `${salt}.${bytesToHex(sha256(key))}`, key }
}

const parseLock = (stored: string | null): Lock | undefined =>
  stored?.startsWith(PREFIX) ? stored.slice(PREFIX.length, stored.indexOf(':', PREFIX.length)) : undefined

/**
 * Encrypts the values of another storage with a password. The keys exist only in this page's memory. The cipher is
 * synchronous, unlike the browser's own, so a value is stored before the page can close.
 */
export class EncryptedStorage implements TextStorage {
  readonly #storage: () => TextStorage
  /** A user who has forgotten a password chooses another. The older values stay, and open with the older password. */
  readonly #keys = new Map<Lock, Uint8Array>()
  #lockOfNewValues: Lock | undefined

  constructor(storage: () => TextStorage) {
    this.#storage = storage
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
    const lock = parseLock(stored)
    if (stored === null || lock === undefined) return stored
    const ciphertext = fromBase64url(stored.slice(PREFIX.length + lock.length + 1))
    return this.#keys.has(lock) ? strFromU8(inflateSync(this.#createCipher(lock, name).decrypt(ciphertext))) : null
  }

  /** Throws if the password is missing, so it never overwrites a value that it cannot read. */
  setItem(name: string, text: string): void {
    this.#storage().setItem(name, this.encrypt(name, text, this.#storage().getItem(name)))
  }

  /** Like `setItem`, but returns the value that must take the place of `replaced`. */
  encrypt(name: string, text: string, replaced: string | null): string {
    const lock = parseLock(replaced) ?? this.#lockOfNewValues ?? ''
    // Compression makes up for base64, so that an encrypted value fits where the plain value was.
    const ciphertext = this.#createCipher(lock, name).encrypt(deflateSync(strToU8(text), { level: 1 }))
    return `${PREFIX}${lock}:${toBase64url(ciphertext)}`
  }

  removeItem(name: string): void {
    this.#storage().removeItem(name)
  }

  #createCipher(lock: Lock, name: string) {
    const key = this.#keys.get(lock)
    if (key === undefined) throw new Error('The password is missing.')
    return managedNonce(xchacha20poly1305)(key, strToU8(name))
  }

  /** Whether new values can be encrypted. */
  get hasPassword(): boolean {
    return this.#lockOfNewValues !== undefined
  }

  isOpen(lock: Lock): boolean {
    return this.#keys.has(lock)
  }

  isEncrypted(name: string): boolean {
    return parseLock(this.#storage().getItem(name)) !== undefined
  }

  /** Returns the lock of a value that cannot be read yet. */
  findMissingLock(name: string, stored = this.#storage().getItem(name)): Lock | undefined {
    const lock = parseLock(stored)
    return lock === undefined || this.#keys.has(lock) ? undefined : lock
  }

  /** Opens a lock, or creates a new lock if none is given. Resolves to false for a wrong password. */
  async unlock(password: string, wanted?: Lock): Promise<boolean> {
    const { lock, key } = await deriveKey(password, wanted?.split('.')[0] ?? bytesToHex(randomBytes(SALT_bytes)))
    if (wanted !== undefined && lock !== wanted) return false
    this.#keys.set(lock, key)
    this.#lockOfNewValues ??= lock
    return true
  }
}
