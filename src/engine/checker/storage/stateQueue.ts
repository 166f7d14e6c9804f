import type { MemoryBudget } from '../memoryBudget.ts'
import type { StateVector } from '../stateVector.ts'

const CHUNK_BYTES = 16_384
/** A byte holds 7 bits of a number, lowest bits first. Its highest bit is set if more bytes follow. */
const MORE_BYTES = 0x80

/**
 * The first-in, first-out queue of a breadth-first search. It can hold half of all visited states, so it packs them
 * into bytes. Most numbers of a state are small and take one or two bytes, instead of eight in an array.
 */
export class StateQueue {
  #length = 0
  readonly #chunks: Uint8Array[] = []
  #readChunk: Uint8Array = new Uint8Array(0)
  #readAt = 0
  #writeChunk: Uint8Array = new Uint8Array(0)
  #writeAt = 0
  readonly #memory: MemoryBudget

  constructor(memory: MemoryBudget) {
    this.#memory = memory
  }

  get isEmpty(): boolean {
    return this.#length === 0
  }

  push(vector: StateVector): void {
    this.#write(vector.length)
    for (let at = 0; at < vector.length; at++) this.#write(vector[at] as number)
    this.#length++
  }

  /** Removes and returns the oldest state. The queue must not be empty. */
  shift(): StateVector {
    const vector: number[] = []
    for (let left = this.#read(); left > 0; left--) vector.push(this.#read())
    this.#length--
    return vector
  }

  #write(number: number): void {
    let rest = number
    for (; rest >= MORE_BYTES; rest >>>= 7) this.#writeByte(rest | MORE_BYTES)
    this.#writeByte(rest)
  }

  #read(): number {
    let number = 0
    for (let shift = 0; ; shift += 7) {
      const byte = this.#readByte()
      number |= (byte & ~MORE_BYTES) << shift
      if (byte < MORE_BYTES) return number >>> 0
    }
  }

  #writeByte(byte: number): void {
    if (this.#writeAt === this.#writeChunk.length) {
      this.#memory.allocate(CHUNK_BYTES)
      this.#writeChunk = new Uint8Array(CHUNK_BYTES)
      this.#chunks.push(this.#writeChunk)
      this.#writeAt = 0
    }
    this.#writeChunk[this.#writeAt++] = byte
  }

  #readByte(): number {
    if (this.#readAt === this.#readChunk.length) {
      this.#memory.release(this.#readChunk.length)
      this.#readChunk = this.#chunks.shift() as Uint8Array
      this.#readAt = 0
    }
    return this.#readChunk[this.#readAt++] as number
  }
}
