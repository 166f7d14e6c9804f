import { bytesToHex, randomBytes } from '@noble/ciphers/utils.js'
import { scryptAsync } from '@noble/hashes/scrypt.js'
import { sha256 } from '@noble/hashes/sha2.js'

/**
 * Identifies a password without revealing it: `scrypt-N-r-p.`, the salt, a dot, and a hash of the key. A lock of the
 * format `clusterscope-encrypted/1` starts with the salt.
 */
export type Lock = string

interface ScryptCost {
  readonly N: number
  readonly r: number
  readonly p: number
}

/** The minimum in OWASP's Password Storage Cheat Sheet. */
const COST: ScryptCost = { N: 2 ** 17, r: 8, p: 1 }
const COST_OF_FIRST_FORMAT: ScryptCost = { N: 2 ** 16, r: 8, p: 1 }
/** Other pages can write the storage, and must not make this page compute for hours. */
const MAX_COST_FACTOR = 8
const SALT_bytes = 16

const measureWork = ({ N, r, p }: ScryptCost): number => N * r * p

function parseLock(lock: Lock): { cost: ScryptCost | undefined; salt: string } {
  const [, N, r, p, salt = ''] = /^(?:scrypt-(\d+)-(\d+)-(\d+)\.)?([^.]*)/.exec(lock) ?? []
  return { cost: N === undefined ? undefined : { N: Number(N), r: Number(r), p: Number(p) }, salt }
}

export interface LockWithKey {
  readonly lock: Lock
  readonly key: Uint8Array
}

/** `scryptAsync` works in time slices, so the page stays responsive. */
async function deriveKey(password: string, salt: string, cost: ScryptCost | undefined): Promise<LockWithKey> {
  const key = await scryptAsync(password.normalize('NFKC'), salt, { ...(cost ?? COST_OF_FIRST_FORMAT), dkLen: 32 })
  const parameters = cost ? `scrypt-${cost.N}-${cost.r}-${cost.p}.` : ''
  return { lock: `${parameters}${salt}.${bytesToHex(sha256(key))}`, key }
}

export const createLock = (password: string): Promise<LockWithKey> =>
  deriveKey(password, bytesToHex(randomBytes(SALT_bytes)), COST)

/** Resolves to undefined for a wrong password, and rejects if the lock is damaged. */
export async function openLock(password: string, lock: Lock): Promise<LockWithKey | undefined> {
  const { cost, salt } = parseLock(lock)
  if (cost && measureWork(cost) > MAX_COST_FACTOR * measureWork(COST)) throw new Error('The stored data is damaged.')
  const derived = await deriveKey(password, salt, cost)
  return derived.lock === lock ? derived : undefined
}

/** Replaces a lock that is cheaper than today's. The salt stays, so that every tab arrives at the same new lock. */
export async function strengthenLock(password: string, opened: LockWithKey): Promise<LockWithKey> {
  const { cost = COST_OF_FIRST_FORMAT, salt } = parseLock(opened.lock)
  return measureWork(cost) < measureWork(COST) ? deriveKey(password, salt, COST) : opened
}
