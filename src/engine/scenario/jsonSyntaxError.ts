import { type JSONVisitor, printParseErrorCode, visit } from 'jsonc-parser'
import { formatJsonErrorCause } from '../text/jsonErrorCause.ts'
import { MAX_NESTING_DEPTH } from './nestingDepth.ts'

type ErrorName = ReturnType<typeof printParseErrorCode>

/** The errors that are missing here are characters that start no JSON token. */
const PROBLEMS: Partial<Record<ErrorName, string>> = {
  ValueExpected: 'expected a value',
  PropertyNameExpected: 'expected a field name in double quotes',
  ColonExpected: 'expected ":"',
  CommaExpected: 'expected "," or a closing bracket',
  CloseBraceExpected: 'expected "," or "}"',
  CloseBracketExpected: 'expected "," or "]"',
  EndOfFileExpected: 'expected the end of the file',
}

/** The errors inside a string or a number. The parser gives the position of the whole token. */
const TOKEN_PROBLEMS: Partial<Record<ErrorName, string>> = {
  UnexpectedEndOfString: 'this text has no closing quote on its line',
  UnexpectedEndOfNumber: 'this number is incomplete',
  InvalidEscapeCharacter: 'this text has an unknown escape sequence. Write a backslash as \\\\',
  InvalidUnicode: 'this text has \\u without four hexadecimal digits. Write a backslash as \\\\',
  InvalidCharacter: 'this text has a tab or another control character. Write a tab as \\t',
}

const WORD = /^(?:[\p{L}\p{N}_.+-]{1,20}|.)/su

/** Stops the parser, which would otherwise continue after an error. */
class JsonSyntaxError extends Error {
  readonly line: number
  readonly column: number

  constructor(problem: string, line: number, column: number) {
    super(problem)
    this.line = line + 1
    this.column = column + 1
  }
}

function describeProblem(text: string, name: ErrorName, at: number, length: number): string {
  const inToken = TOKEN_PROBLEMS[name]
  if (inToken !== undefined) return inToken + formatJsonErrorCause(text, at + length)
  if (at >= text.length) return `${PROBLEMS[name]}, but the input ends here`
  if (name === 'CommaExpected' && /["{[]/.test(text.charAt(at)))
    return `expected "," or a closing bracket${formatJsonErrorCause(text, at) || '. Add a comma after the previous value.'}`
  const got = JSON.stringify(WORD.exec(text.slice(at, at + 40))?.[0])
  return `${name in PROBLEMS ? `${PROBLEMS[name]}, got` : 'unexpected'} ${got}${formatJsonErrorCause(text, at)}`
}

/** Visits the objects and fields of a JSON text up to its first error, and returns that error. */
export function visitJson(
  text: string,
  visitor: Pick<JSONVisitor, 'onObjectProperty'> & { onBegin?(): void; onEnd?(): void } = {},
): JsonSyntaxError | undefined {
  let depth = 0
  // The parser is recursive, so deep nesting would overflow the stack.
  const onBegin = (_at: number, _length: number, line: number, column: number) => {
    if (++depth > MAX_NESTING_DEPTH)
      throw new JsonSyntaxError(`lists and objects are nested more than ${MAX_NESTING_DEPTH} levels deep`, line, column)
    visitor.onBegin?.()
  }
  const onEnd = () => {
    depth--
    visitor.onEnd?.()
  }
  const callbacks: JSONVisitor = {
    onObjectProperty: visitor.onObjectProperty,
    onObjectBegin: onBegin,
    onArrayBegin: onBegin,
    onObjectEnd: onEnd,
    onArrayEnd: onEnd,
    onError(code, at, length, line, column) {
      throw new JsonSyntaxError(describeProblem(text, printParseErrorCode(code), at, length), line, column)
    },
  }
  try {
    visit(text, callbacks, { disallowComments: true })
    return undefined
  } catch (error) {
    if (error instanceof JsonSyntaxError) return error
    throw error
  }
}

/**
 * Describes the first syntax error in a text: `line 3, column 5: expected ":", got "1"`. Call it only for text that
 * `JSON.parse` rejects. JavaScript engines report these errors differently, and some give no position.
 */
export function describeJsonSyntaxError(text: string, { hasLines = true } = {}): string {
  if (text.trim() === '') return 'the input is empty'
  const { line, column, message } = visitJson(text) as JsonSyntaxError
  return `${hasLines ? `line ${line}, ` : ''}column ${column}: ${message}`
}
