import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { StepEvent } from '../kernel/observer.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { World } from '../kernel/world.ts'

/** The number of 32-bit words in a MurmurHash3 block. */
const WORDS_PER_BLOCK = 4

/** Type tags for values that are not numbers, so that `null` differs from 0 and `[1]` differs from 1. */
const TEXT = 0x7e57
const LIST = 0x1157
const FIELDS = 0xf1e1
const END = 0xe4d
const NOTHING = 0x4111
const TRUE = 0x7124e
const FALSE = 0xfa15e

/**
 * The fingerprint of a run. It covers the time, kind, node, sender and input of every step, followed by every node's
 * final state. The same scenario and seed give the same hash whether simulated or recorded, in Node and in the browser.
 *
 * A run can have millions of steps, and hashing must not cost more than executing them. So values are mixed directly
 * with 128-bit MurmurHash3, and SHA-256 is applied only to the final state. The hash distinguishes runs, but it is not
 * cryptographically secure.
 */
export class TraceHash {
  readonly #block = new Int32Array(WORDS_PER_BLOCK)
  #filled = 0
  readonly #state = new Int32Array([1, 2, 3, 4])
  readonly #float = new Float64Array(1)
  readonly #halves = new Int32Array(this.#float.buffer)

  add(time_us: Microseconds, { kind, node, from, input }: StepEvent): void {
    this.#number(time_us)
    this.#text(kind)
    this.#value(node)
    this.#value(from)
    this.#value(input)
  }

  /** Adds the node states of `world` and returns the hash as 64 hexadecimal digits. */
  end<S>(world: World<S>): string {
    for (const address of world.addresses) {
      this.#value(address)
      this.#value(world.status(address))
      this.#value(world.state(address))
    }
    for (let i = 0; i < WORDS_PER_BLOCK; i++) this.#word(END)
    return bytesToHex(sha256(new Uint8Array(this.#state.buffer)))
  }

  /** Hashes any JSON value. Fields that are undefined are skipped. */
  #value(value: unknown): void {
    switch (typeof value) {
      case 'number':
        return this.#number(value)
      case 'string':
        return this.#text(value)
      case 'boolean':
        return this.#word(value ? TRUE : FALSE)
      case 'object':
        if (value === null) return this.#word(NOTHING)
        return Array.isArray(value) ? this.#list(value) : this.#fields(value as Record<string, unknown>)
      default:
        return this.#word(NOTHING)
    }
  }

  #number(value: number): void {
    if ((value | 0) === value) return this.#word(value)
    this.#float[0] = value
    this.#word(this.#halves[0] as number)
    this.#word(this.#halves[1] as number)
  }

  #text(text: string): void {
    let hash = TEXT
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
    this.#word(hash)
  }

  #list(list: readonly unknown[]): void {
    this.#word(LIST + list.length)
    for (const item of list) this.#value(item)
  }

  #fields(fields: Readonly<Record<string, unknown>>): void {
    this.#word(FIELDS)
    for (const name in fields) {
      const value = fields[name]
      if (value === undefined) continue
      this.#text(name)
      this.#value(value)
    }
    this.#word(END)
  }

  #word(word: number): void {
    this.#block[this.#filled++] = word
    if (this.#filled < WORDS_PER_BLOCK) return
    this.#filled = 0
    this.#mix()
  }

  /** One round of MurmurHash3_x86_128. */
  #mix(): void {
    const [state, block] = [this.#state, this.#block]
    let a = state[0] as number
    let b = state[1] as number
    let c = state[2] as number
    let d = state[3] as number
    a ^= Math.imul(rotateLeft(Math.imul(block[0] as number, 0x239b961b), 15), 0xab0e9789)
    a = (Math.imul((rotateLeft(a, 19) + b) | 0, 5) + 0x561ccd1b) | 0
    b ^= Math.imul(rotateLeft(Math.imul(block[1] as number, 0xab0e9789), 16), 0x38b34ae5)
    b = (Math.imul((rotateLeft(b, 17) + c) | 0, 5) + 0x0bcaa747) | 0
    c ^= Math.imul(rotateLeft(Math.imul(block[2] as number, 0x38b34ae5), 17), 0xa1e38b93)
    c = (Math.imul((rotateLeft(c, 15) + d) | 0, 5) + 0x96cd1c35) | 0
    d ^= Math.imul(rotateLeft(Math.imul(block[3] as number, 0xa1e38b93), 18), 0x239b961b)
    d = (Math.imul((rotateLeft(d, 13) + a) | 0, 5) + 0x32ac3b17) | 0
    state[0] = a
    state[1] = b
    state[2] = c
    state[3] = d
  }
}

/** Rotates a 32-bit word to the left. */
function rotateLeft(word: number, by: number): number {
  return (word << by) | (word >>> (32 - by))
}
