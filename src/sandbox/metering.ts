// Adds resource counters to a WebAssembly module ("gas metering"). QuickJS limits the loops in JavaScript code, but not
// the loops in its own C code, where one regular expression can run for minutes. The added counters cover both kinds of
// loop. They do not depend on time, so a program stops at the same instruction on every machine.

import { withoutItem } from '../engine/text/collections.ts'

/** The globals that a metered module exports. It traps when `fuel` or `frames` falls below zero. */
export interface WasmUsageCounters {
  /**
   * The units of work that are left. Each loop iteration costs one unit, and so does every 16 bytes copied or filled. A
   * function call costs one unit unless the called function makes no calls itself.
   */
  readonly fuel: { value: bigint }
  /** The number of nested calls that are still allowed. */
  readonly frames: { value: number }
  /** The memory size that the module sees, in pages. The real memory cannot shrink, so it may be larger. */
  readonly pages: { value: number }
  /** The top of the C stack. The caller must reset it after a trap, because the aborted functions do not restore it. */
  readonly stackPointer: { value: number }
}

const SECTION = { type: 1, function: 3, global: 6, export: 7, code: 10 } as const
const TYPE = { i32: 0x7f, i64: 0x7e, empty: 0x40 } as const
const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  brTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  callIndirect: 0x11,
  globalGet: 0x23,
  globalSet: 0x24,
  memorySize: 0x3f,
  i32Const: 0x41,
  i64Const: 0x42,
  f32Const: 0x43,
  f64Const: 0x44,
  i32LessThan: 0x48,
  i64LessThan: 0x53,
  i32Add: 0x6a,
  i32Sub: 0x6b,
  i32ShiftRight: 0x76,
  i64Sub: 0x7d,
  i64FromI32: 0xad,
  prefix: 0xfc,
  memoryCopy: 0xfc0a,
  memoryFill: 0xfc0b,
} as const
const HEADER_BYTES = 8
const MUTABLE = 1
const GLOBAL_EXPORT = 3

/**
 * The indexes of the module's globals. The original module has only the stack pointer, and metering adds the others.
 */
const GLOBAL = { stackPointer: 0, fuel: 1, frames: 2, pages: 3, byteCount: 4 } as const
const EXPORTED_GLOBALS = ['stackPointer', 'fuel', 'frames', 'pages'] as const
/**
 * The initial value of each counter: about a million, in WebAssembly's integer encoding (signed LEB128). It must not be
 * 0, because the module's start function already runs before our code can set the counters.
 */
const INITIAL_VALUE = [0x80, 0x80, 0x3f]
const I32_GLOBAL = [TYPE.i32, MUTABLE, OP.i32Const, ...INITIAL_VALUE, OP.end]
const I64_GLOBAL = [TYPE.i64, MUTABLE, OP.i64Const, ...INITIAL_VALUE, OP.end]
const NEW_GLOBALS = [I64_GLOBAL, I32_GLOBAL, I32_GLOBAL, I32_GLOBAL]

const get = (global: number) => [OP.globalGet, global]
const set = (global: number) => [OP.globalSet, global]
const TRAP_IF = [OP.if, TYPE.empty, OP.unreachable, OP.end]
const spendFuel = (amount: readonly number[]) =>
  [
    [get(GLOBAL.fuel), amount, OP.i64Sub, set(GLOBAL.fuel)],
    [get(GLOBAL.fuel), OP.i64Const, 0, OP.i64LessThan, TRAP_IF],
  ].flat(2)
const SPEND_ONE = spendFuel([OP.i64Const, 1])
/**
 * Charges for a `memory.copy` or `memory.fill`. It pops the byte count from the operand stack, spends one unit per 16
 * bytes, and pushes the count back for the original instruction.
 */
const SPEND_PER_BYTES = [
  set(GLOBAL.byteCount),
  spendFuel([...get(GLOBAL.byteCount), OP.i32Const, 4, OP.i32ShiftRight, OP.i64FromI32]),
  get(GLOBAL.byteCount),
].flat()
const ENTER_FRAME = [
  [get(GLOBAL.frames), OP.i32Const, 1, OP.i32Sub, set(GLOBAL.frames)],
  [get(GLOBAL.frames), OP.i32Const, 0, OP.i32LessThan, TRAP_IF],
].flat(2)
const LEAVE_FRAME = [get(GLOBAL.frames), OP.i32Const, 1, OP.i32Add, set(GLOBAL.frames)].flat()

class Reader {
  readonly bytes: Uint8Array
  offset = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.offset >= this.bytes.length
  }

  byte(): number {
    const byte = this.bytes[this.offset++]
    if (byte === undefined) throw new Error('The WebAssembly module is truncated')
    return byte
  }

  /**
   * Reads an unsigned LEB128 number. For a signed number, the result is wrong, but the reader still advances correctly.
   */
  number(): number {
    let value = 0
    for (let weight = 1; ; weight *= 128) {
      const byte = this.byte()
      value += (byte & 0x7f) * weight
      if (byte < 0x80) return value
    }
  }

  /** Reads a length, and then that many bytes. */
  sized(): Uint8Array {
    const length = this.number()
    this.offset += length
    return this.bytes.subarray(this.offset - length, this.offset)
  }

  /** Reads a length, and then that many items. */
  list<T>(readItem: () => T): T[] {
    return Array.from({ length: this.number() }, readItem)
  }

  /** Reads one instruction and returns its opcode. */
  instruction(): number {
    const first = this.byte()
    const opcode = first === OP.prefix ? (first << 8) + this.number() : first
    if (opcode === OP.f32Const) this.offset += 4
    else if (opcode === OP.f64Const) this.offset += 8
    else {
      const count = opcode === OP.brTable ? this.number() + 1 : immediateCount(opcode)
      for (let i = 0; i < count; i++) this.number()
    }
    return opcode
  }
}

/** Ranges of opcodes, with the number of LEB128 immediates that follow them. The most frequent come first. */
const IMMEDIATES = [
  { from: 0x20, to: 0x24, count: 1 }, // locals and globals
  { from: 0x45, to: 0xc4, count: 0 }, // arithmetic
  { from: 0x3f, to: 0x42, count: 1 }, // memory.size, memory.grow, integer constants
  { from: 0x28, to: 0x3e, count: 2 }, // loads and stores
  { from: 0x0b, to: 0x0b, count: 0 }, // end
  { from: 0x0c, to: 0x0d, count: 1 }, // br, br_if
  { from: 0x02, to: 0x04, count: 1 }, // block, loop, if
  { from: 0x10, to: 0x10, count: 1 }, // call
  { from: 0x11, to: 0x11, count: 2 }, // call_indirect
  { from: 0x00, to: 0x01, count: 0 }, // unreachable, nop
  { from: 0x05, to: 0x05, count: 0 }, // else
  { from: 0x0f, to: 0x0f, count: 0 }, // return
  { from: 0x1a, to: 0x1b, count: 0 }, // drop, select
  { from: 0xfc00, to: 0xfc07, count: 0 }, // saturating conversions
  { from: OP.memoryCopy, to: OP.memoryCopy, count: 2 },
  { from: OP.memoryFill, to: OP.memoryFill, count: 1 },
] as const

function immediateCount(opcode: number): number {
  for (const { from, to, count } of IMMEDIATES) if (from <= opcode && opcode <= to) return count
  // Refuse an unknown instruction, because it could loop or call a function without using fuel.
  throw new Error(`The sandbox cannot count the cost of the WebAssembly instruction 0x${opcode.toString(16)}`)
}

type Chunk = ArrayLike<number>

function concat(chunks: readonly Chunk[]): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0))
  let offset = 0
  for (const chunk of chunks) {
    bytes.set(chunk, offset)
    offset += chunk.length
  }
  return bytes
}

const encodeNumber = (value: number): number[] =>
  value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encodeNumber(value >>> 7)]

const encodeSized = (bytes: Chunk) => concat([encodeNumber(bytes.length), bytes])

function appendToList(section: Reader, items: readonly Chunk[]): Uint8Array {
  const count = section.number() + items.length
  return concat([encodeNumber(count), section.bytes.subarray(section.offset), ...items])
}

function meterFunction(body: Uint8Array, resultType: number): Uint8Array {
  const reader = new Reader(body)
  reader.list(() => [reader.number(), reader.byte()])
  const locals = body.subarray(0, reader.offset)
  const code: Chunk[] = []
  let copied = reader.offset
  const replace = (from: number, to: number, replacement: Chunk) => {
    code.push(body.subarray(copied, from), replacement)
    copied = to
  }
  let hasCalls = false
  while (!reader.isAtEnd) {
    const start = reader.offset
    const opcode = reader.instruction()
    if (opcode === OP.loop) replace(reader.offset, reader.offset, SPEND_ONE)
    else if (opcode === OP.memoryCopy || opcode === OP.memoryFill) replace(start, start, SPEND_PER_BYTES)
    else if (opcode === OP.memorySize) replace(start, reader.offset, get(GLOBAL.pages))
    else if (opcode === OP.return) replace(start, start, LEAVE_FRAME)
    else if (opcode === OP.call || opcode === OP.callIndirect) hasCalls = true
  }
  code.push(body.subarray(copied))
  // A function that makes no calls cannot recurse, so calling it need not count toward the fuel or the call depth.
  if (!hasCalls) return concat([locals, ...withoutItem(code, LEAVE_FRAME)])
  // Wrap the body in a block, which the body's final `end` instruction closes. A branch that used to leave the function
  // now leaves only this block, so LEAVE_FRAME still runs.
  return concat([locals, SPEND_ONE, ENTER_FRAME, [OP.block, resultType], ...code, LEAVE_FRAME, [OP.end]])
}

/** Returns a copy of an Emscripten module that counts its work and exports `WasmUsageCounters`. */
export function addWasmUsageCounters(wasm: Uint8Array): Uint8Array<ArrayBuffer> {
  const reader = new Reader(wasm.subarray(HEADER_BYTES))
  const output: Chunk[] = [wasm.subarray(0, HEADER_BYTES)]
  let resultOfType: number[] = []
  let resultOfFunction: number[] = []
  while (!reader.isAtEnd) {
    const id = reader.byte()
    let content = reader.sized()
    const section = new Reader(content)
    if (id === SECTION.type) {
      resultOfType = section.list(() => {
        section.byte()
        section.sized()
        return section.sized()[0] ?? TYPE.empty
      })
    } else if (id === SECTION.function) {
      resultOfFunction = section.list(() => resultOfType[section.number()] as number)
    } else if (id === SECTION.global) {
      if (content[0] !== 1) throw new Error('The WebAssembly module must have exactly one global variable')
      content = appendToList(section, NEW_GLOBALS)
    } else if (id === SECTION.export) {
      const entries = EXPORTED_GLOBALS.map((name) =>
        concat([encodeSized(new TextEncoder().encode(name)), [GLOBAL_EXPORT, GLOBAL[name]]]),
      )
      content = appendToList(section, entries)
    } else if (id === SECTION.code) {
      const bodies = section
        .list(() => section.sized())
        .map((body, index) => encodeSized(meterFunction(body, resultOfFunction[index] as number)))
      content = concat([encodeNumber(bodies.length), ...bodies])
    }
    output.push([id], encodeSized(content))
  }
  return concat(output)
}
