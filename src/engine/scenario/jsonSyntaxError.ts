import { formatJsonErrorCause } from '../text/jsonErrorCause.ts'

/** The kind of token that may come next while JSON is read. */
type Expected = 'value' | 'firstItem' | 'field' | 'firstField' | 'colon' | 'comma' | 'end'

const EXPECTED_TEXT: Record<Exclude<Expected, 'comma'>, string> = {
  value: 'a value',
  firstItem: 'a value or "]"',
  field: 'a field name in double quotes',
  firstField: 'a field name in double quotes or "}"',
  colon: '":"',
  end: 'the end of the file',
}

const LITERAL = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y
const WORD = /[\p{L}\p{N}_.+-]{1,20}|./uy

/**
 * Describes the first syntax error in a text: `line 3, column 5: expected ":", got "="`. Call it only for text that
 * `JSON.parse` rejects. It scans the text itself, because JavaScript engines report these errors differently.
 */
export function describeJsonSyntaxError(text: string, { hasLines = true } = {}): string {
  if (text.trim() === '') return 'the input is empty'
  const { at, expected } = findFirstSyntaxError(text)
  const before = text.slice(0, at).split('\n')
  const column = (before[before.length - 1] as string).length + 1
  const got =
    at >= text.length ? 'but the input ends here' : `got ${JSON.stringify(matchAt(WORD, text, at) ?? text[at])}`
  return `${hasLines ? `line ${before.length}, ` : ''}column ${column}: expected ${expected}, ${got}${formatJsonErrorCause(text, at)}`
}

function findFirstSyntaxError(text: string): { at: number; expected: string } {
  const closers: ('}' | ']')[] = []
  let expected: Expected = 'value'
  let at = 0
  for (;;) {
    while (at < text.length && ' \t\n\r'.includes(text[at] as string)) at++
    const char = text[at]
    const closer = closers[closers.length - 1]
    const isField: boolean = expected === 'field' || expected === 'firstField'
    const isValue: boolean = expected === 'value' || expected === 'firstItem'
    const syntaxError = { at, expected: expected === 'comma' ? `"," or "${closer}"` : EXPECTED_TEXT[expected] }
    const ended = (): Expected => (closers.length === 0 ? 'end' : 'comma')

    if (char === undefined) return syntaxError
    if (char === closer && (expected === 'comma' || expected === 'firstItem' || expected === 'firstField')) {
      closers.pop()
      at++
      expected = ended()
    } else if (char === ',' && expected === 'comma') {
      at++
      expected = closer === '}' ? 'field' : 'value'
    } else if (char === ':' && expected === 'colon') {
      at++
      expected = 'value'
    } else if (char === '"' && (isField || isValue)) {
      const string = readString(text, at)
      if (string.expected !== undefined) return { at: string.at, expected: string.expected }
      at = string.at
      expected = isField ? 'colon' : ended()
    } else if ((char === '{' || char === '[') && isValue) {
      closers.push(char === '{' ? '}' : ']')
      at++
      expected = char === '{' ? 'firstField' : 'firstItem'
    } else {
      const literal = isValue ? matchAt(LITERAL, text, at) : undefined
      if (literal === undefined) return syntaxError
      at += literal.length
      expected = ended()
    }
  }
}

/** Returns the position after the string that starts at `at`, or the position of a syntax error inside that string. */
function readString(text: string, at: number): { at: number; expected?: string } {
  let end = at + 1
  while (text[end] !== '"') {
    const char = text[end]
    if (char === undefined || char < ' ') return { at: end, expected: 'the closing quote' }
    if (char !== '\\') end++
    else {
      const sequence = matchAt(ESCAPE, text, end)
      if (sequence === undefined) return { at: end, expected: 'an escape sequence such as \\n or \\\\' }
      end += sequence.length
    }
  }
  return { at: end + 1 }
}

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0]
}
