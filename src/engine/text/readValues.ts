import { formatJsonErrorCause } from './jsonErrorCause.ts'
import { type LongNumber, numberFrom } from './longNumber.ts'

/** A value of a document, and the line that it begins in. */
export interface Placed {
  readonly line: number
  readonly value: unknown
}

/** Where a text stops being one of its kind. */
export class ReadError extends Error {
  readonly line: number

  constructor(line: number, message: string) {
    super(message)
    this.line = line
  }
}

/** Lists and maps may be nested this deep: far deeper than any history, far less than the stack. */
const MAX_DEPTH = 100

/**
 * The values that stand in a text one after the other, in EDN or in JSON, with every digit of their numbers; those of a
 * list that holds all of them. Keywords and symbols are their names, sets are lists, tags are passed over. JSON's commas
 * are not asked for, as in EDN. Throws a ReadError.
 */
export function readValues(text: string, syntax: 'edn' | 'json'): Placed[] {
  const reader = new Reader(text, syntax === 'json')
  const found: Placed[] = []
  for (;;) {
    const placed = reader.next()
    if (placed === undefined) return found
    found.push(placed)
  }
}

/** The first of them. */
export function readFirst(text: string, syntax: 'edn' | 'json'): unknown {
  return new Reader(text, syntax === 'json').next()?.value
}

const BLANK = /(?:[\s,]|;.*)*/y
const ATOM = /[^\s,;"{}()[\]]+/y
const STRING = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"/y
const NUMBER = /^([+-]?)(\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)[NM]?$/
const CLOSERS: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' }

class Reader {
  readonly #text: string
  readonly #isJson: boolean
  #at = 0
  #line = 1
  /** Up to where lines are counted. */
  #counted = 0
  /** What ends the list that holds all values. */
  #closer: string | undefined

  constructor(text: string, isJson: boolean) {
    this.#text = text
    this.#isJson = isJson
  }

  /** The next value of the text; undefined at its end. */
  next(): Placed | undefined {
    const isFirst = this.#at === 0
    this.#skip()
    const char = this.#text[this.#at]
    if (isFirst && (char === '[' || char === '(')) {
      this.#closer = CLOSERS[char]
      this.#at++
      return this.next()
    }
    if (char === this.#closer && char !== undefined) {
      this.#closer = undefined
      this.#at++
      this.#skip()
    }
    if (this.#at < this.#text.length) return { line: this.#lineHere(), value: this.#value(0) }
    if (this.#closer !== undefined)
      throw this.#error(`the closing "${this.#closer}" is missing at the end of the input`)
    return undefined
  }

  #value(depth: number): unknown {
    if (depth > MAX_DEPTH) throw this.#error(`lists and maps are nested more than ${MAX_DEPTH} levels deep`)
    this.#skip()
    const char = this.#text[this.#at]
    if (char === undefined) throw this.#error('the input ends in the middle of a value')
    if (char === '"') return this.#string()
    const closer = CLOSERS[char]
    if (closer !== undefined) {
      this.#at++
      return char === '{' ? this.#map(depth) : this.#list(closer, depth)
    }
    const atom = this.#match(ATOM)
    if (atom === undefined) throw this.#error(`"${char}" has no matching opening bracket`)
    if (this.#isJson && !NAMED.has(atom) && !NUMBER.test(atom))
      throw this.#error(
        `"${atom}" is not a valid JSON value${formatJsonErrorCause(this.#text, this.#at - atom.length)}`,
      )
    if (atom.startsWith('#_'))
      throw this.#error('commenting out a value with "#_" is not supported; delete "#_" and the value after it')
    if (!atom.startsWith('#') || atom.startsWith('##')) return valueOfAtom(atom)
    if (atom === '#' && this.#text[this.#at] === '{') {
      this.#at++
      return this.#list('}', depth)
    }
    return this.#value(depth + 1)
  }

  #list(closer: string, depth: number): unknown[] {
    const found: unknown[] = []
    while (!this.#closes(closer)) found.push(this.#value(depth + 1))
    return found
  }

  #map(depth: number): Record<string, unknown> {
    const found: [string, unknown][] = []
    while (!this.#closes('}')) {
      const name = String(this.#value(depth + 1))
      this.#skip()
      if (this.#isJson && this.#text[this.#at++] !== ':') throw this.#error(`":" is missing after "${name}"`)
      found.push([name, this.#value(depth + 1)])
    }
    return Object.fromEntries(found)
  }

  #closes(closer: string): boolean {
    this.#skip()
    if (this.#text[this.#at] !== closer) return false
    this.#at++
    return true
  }

  #string(): string {
    const literal = this.#match(STRING)
    if (literal === undefined) throw this.#error('a string has no closing quote')
    try {
      // EDN's texts may go on over several lines.
      return JSON.parse(literal.replace(/\p{Cc}/gu, (char) => JSON.stringify(char).slice(1, -1))) as string
    } catch {
      throw this.#error('a string contains an invalid "\\" escape sequence')
    }
  }

  #skip(): void {
    this.#match(BLANK)
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0]
    this.#at += found?.length ?? 0
    return found
  }

  #lineHere(): number {
    for (;;) {
      const end = this.#text.indexOf('\n', this.#counted)
      if (end < 0 || end >= this.#at) return this.#line
      this.#counted = end + 1
      this.#line++
    }
  }

  #error(message: string): ReadError {
    return new ReadError(this.#lineHere(), message)
  }
}

const NAMED: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['nil', null],
  ['null', null],
  ['true', true],
  ['false', false],
])

function valueOfAtom(atom: string): string | number | boolean | null | LongNumber {
  if (NAMED.has(atom)) return NAMED.get(atom) as boolean | null
  const [, sign, digits] = NUMBER.exec(atom) ?? []
  if (digits !== undefined) return numberFrom(`${sign === '-' ? '-' : ''}${digits}`)
  return atom.replace(/^:/, '')
}
