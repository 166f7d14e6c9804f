import { expect, test } from 'vitest'
import { detectNonJavaScriptLanguage } from '../../../src/ui/code-editor/detectNonJavaScriptLanguage.ts'

test.each([
  ['import sys\r\nprint(1)', /Python/],
  ['def mapper(key, value):\n  yield key, 1', /Python/],
  ['for line in sys.stdin:\n  pass', /Python/],
  ['public static class TokenizerMapper extends Mapper {', /Java/],
  ['#include <iostream>', /C\+\+/],
  ["awk '{ print $1 }'", /awk/],
])('recognizes the language of %j', (code, language) => {
  expect(detectNonJavaScriptLanguage(code)).toMatch(language)
})

test.each([
  '(key, values) => {\n  for (const i in values) emit(key, i)\n}',
  '/*\nimport sys\nfor line in sys.stdin:\n*/\n() => []',
  '// def mapper(line):\n() => []',
  'let sort\nsort = 1',
])('accepts the JavaScript %j', (code) => {
  expect(detectNonJavaScriptLanguage(code)).toBeUndefined()
})
