import { expect, test } from 'vitest'
import { parseOperationHistory } from '../../../src/engine/linearizability/readHistory.ts'
import { describeJsonSyntaxError } from '../../../src/engine/scenario/jsonSyntaxError.ts'
import { formatJsonErrorCause } from '../../../src/engine/text/jsonErrorCause.ts'

/** Texts with the same mistake; `▸` marks the position of the syntax error. */
const MISTAKES = {
  comment: ['{\n  ▸// the ring\n  "a": 1}', '{"a": 1 ▸/* one */}', '▸# ring\n{}'],
  trailingComma: ['{"a": 1,▸}', '[1, 2,\r\n▸]'],
  curlyQuote: ['{▸“a”: 1}', '{"a": ▸‘b’}', '{"a”: "▸b"}', '{"a": "b”,▸\n"c": 1}', '{"a": "b”}▸'],
  singleQuote: ["{▸'a': 1}"],
  invisible: ['{"a":▸\u00a01}'],
  hexadecimal: ['{"a": 0▸x2c}', '[0▸b101]'],
  python: ['{"a": ▸True}', '[▸None]'],
  unquoted: ['{▸a: 1}', '{"a": ▸chord}'],
}

function causeOf(marked: string): string {
  const text = marked.replace('▸', '')
  const cause = formatJsonErrorCause(text, marked.indexOf('▸'))
  expect(() => JSON.parse(text)).toThrow(SyntaxError)
  expect(describeJsonSyntaxError(text).endsWith(cause)).toBe(true)
  return cause
}

test('each kind of mistake has its own explanation', () => {
  const causes = Object.values(MISTAKES).map((texts) => [...new Set(texts.map(causeOf))])
  expect(causes.map(({ length }) => length)).toEqual(causes.map(() => 1))
  expect(new Set([...causes.flat(), '']).size).toBe(causes.length + 1)
  expect(causes.flat()).toMatchInlineSnapshot(`
    [
      ". JSON does not allow comments.",
      ". Remove the trailing comma before this bracket.",
      ". Replace the curly quote with a straight quote (").",
      ". JSON needs double quotes, not single quotes.",
      ". Remove the invisible character or non-breaking space.",
      ". Put a hexadecimal or binary identifier in quotes.",
      ". JSON spells these values true, false and null.",
      ". Put field names and text in double quotes.",
    ]
  `)
})

test.each(['[1▸}', '{"a": "say “hi”" ▸"b": 1}', '{"a": ▸}'])('no cause is guessed for %s', (marked) => {
  expect(causeOf(marked)).toBe('')
})

test.each(['[\n// first\n{"do": "get"}]', '// first'])('an error in a history names its cause: %j', (text) => {
  expect(parseOperationHistory(text).errors[0].text).toContain(causeOf(MISTAKES.comment[0]))
})

test('a missing comma is named as the cause', () => {
  expect(describeJsonSyntaxError('{"a": 1\n"b": 2}')).toMatchInlineSnapshot(
    `"line 2, column 1: expected "," or a closing bracket. Add a comma after the previous value."`,
  )
})
