import { formatJsonErrorCause } from './jsonErrorCause.ts'
import { type HighPrecisionNumber, parseExactNumber } from './longNumber.ts'

/** A parsed value and the line on which it starts. */
export interface ValueWithLineNumber {
  readonly line: number
  readonly value: unknown
}

/** A syntax error in EDN or JSON text, with its line number. */
export class EdnOrJsonSyntaxError extends Error {
  readonly line: number

  constructor(line: number, message: string) {
    super(message)
    this.line = line
  }
}

/** The maximum nesting depth of lists and maps. It is far deeper than any history, and far below the stack limit. */
const MAX_DEPTH = 100

/**
 * Parses the top-level values of a text in JSON or EDN (Clojure's data format). If the text is one list, returns its
 * items. Numbers keep all their digits. EDN keywords and symbols become strings, sets become lists, and tags are
 * ignored. Commas are optional in both formats. Throws an `EdnOrJsonSyntaxError` for invalid text.
 */
export function readEdnOrJsonValues(text: string, syntax: 'edn' | 'json'): ValueWithLineNumber[] {
  const reader = new Reader(text, syntax === 'json')
  const found: ValueWithLineNumber[] = []
  for (;;) {
    const entry = reader.next()
    if (entry === undefined) return found
    found.push(entry)
  }
}

/** Parses only the first value that `readEdnOrJsonValues` would return. */
export function readFirstEdnOrJsonValue(text: string, syntax: 'edn' | 'json'): unknown {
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
  /** The text offset up to which lines have been counted. */
  #counted = 0
  /** The closing bracket of the list that encloses all values, if there is such a list. */
  #closer: string | undefined

  constructor(text: string, isJson: boolean) {
    this.#text = text
    this.#isJson = isJson
  }

  /** Returns the next value, or undefined at the end of the text. */
  next(): ValueWithLineNumber | undefined {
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
    if (this.#isJson && !LITERALS.has(atom) && !NUMBER.test(atom))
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
      // An EDN string may contain line breaks, which JSON forbids. So escape all control characters before parsing.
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

  #error(message: string): EdnOrJsonSyntaxError {
    return new EdnOrJsonSyntaxError(this.#lineHere(), message)
  }
}

const LITERALS: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['nil', null],
  ['null', null],
  ['true', true],
  ['false', false],
])

function valueOfAtom(atom: string): string | number | boolean | null | HighPrecisionNumber {
  if (LITERALS.has(atom)) return LITERALS.get(atom) as boolean | null
  const [, sign, digits] = NUMBER.exec(atom) ?? []
  if (digits !== undefined) return parseExactNumber(`${sign === '-' ? '-' : ''}${digits}`)
  return atom.replace(/^:/, '')
}
