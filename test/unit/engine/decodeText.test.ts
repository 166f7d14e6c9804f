import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { escapeDataFile, unescapeDataFile } from '../../../src/engine/input/dataFile.ts'
import { decodeText, findStartOfUtf8Lines } from '../../../src/loading/decodeText.ts'
import { findFileKind } from '../../../src/loading/fileKind.ts'
import { readResponseText } from '../../../src/store/loading/readResponseText.ts'

const TEXT = 'to be or not to be\r\nl’été à Paris: 5 €'
const utf16 = (text) => Buffer.from(text, 'utf16le')

test.each([
  ['UTF-8', Buffer.from(TEXT), 0],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`), 3],
  ['UTF-16 LE with a byte order mark', utf16(`\uFEFF${TEXT}`), undefined],
  ['UTF-16 BE with a byte order mark', utf16(`\uFEFF${TEXT}`).swap16(), undefined],
])('%s is decoded, also if it is fetched or only its start is read', async (_, bytes, start) => {
  expect(decodeText(bytes)).toBe(TEXT)
  expect(await readResponseText(new Response(bytes), bytes.length)).toBe(TEXT)
  expect(decodeText(bytes.subarray(0, -1), { isPrefix: true })).toBe(TEXT.slice(0, -1))
  expect(findStartOfUtf8Lines(bytes)).toBe(start)
})

test.each([
  ['Windows-1252', Buffer.from('l\x92\xE9t\xE9', 'latin1')],
  ['UTF-8 that is cut off', Buffer.from(TEXT).subarray(0, -1)],
  ['UTF-16 without a byte order mark', utf16('to be')],
  ['UTF-32', Buffer.from('\xFF\xFE\0\0a\0\0\0', 'latin1')],
  ['an image', Buffer.from('\x89PNG\r\n', 'latin1')],
])('%s is refused', async (_, bytes) => {
  expect(decodeText(bytes)).toBeUndefined()
  expect(await readResponseText(new Response(bytes), 100)).toEqual({ reason: expect.stringContaining('UTF-8') })
})

test('CR line endings become LF', () => {
  expect(decodeText(Buffer.from('a\rb\r'))).toBe('a\nb\n')
})

test('a data file keeps its bytes in a JSON file, and stays readable if it is UTF-8', async () => {
  const restore = (bytes) => unescapeDataFile(JSON.parse(String(Buffer.from(JSON.stringify(escapeDataFile(bytes))))))
  const keepsBytes = fc.property(fc.uint8Array(), (bytes) => restore(bytes) === Buffer.from(bytes).toString('latin1'))
  await fc.assert(keepsBytes, { seed: 1, examples: [[Buffer.from('\uFEFF👍\r')]] })
  expect(escapeDataFile(Buffer.from(TEXT))).toBe(TEXT)
})

describe('the kind of a file', () => {
  const kindOf = (name, text) => findFileKind({ name, type: '' }, text)

  test.each([
    ['clusterscope/1', 'scenario'],
    ['clusterscope-lecture/9', 'lecture'],
    ['clusterscope-handin/1', 'handIn'],
    ['clusterscope-progress/1', 'progress'],
  ])('%s is a %s, unless another file quotes it', (schema, kind) => {
    const json = JSON.stringify({ title: 'a', schema })
    expect([kindOf('a.txt', json), kindOf('a.json', json)]).toEqual([kind, kind])
    for (const text of [`See ${json}`, `${json}\nis an example.`, `{"quoted": ${json}}`])
      expect(kindOf('notes.txt', text)).toBe('text')
    expect(kindOf('a.json', `{"quoted": ${json}, "schema": "clusterscope/1"}`)).toBe('scenario')
    // The reader of scenarios reports the syntax error.
    expect(kindOf('a.json', json.slice(0, -1))).toBe('scenario')
  })

  test('a history may be a .json file', () => {
    expect(kindOf('a.json', '{"do":"put","value":1,"call":1,"return":2}\n{}')).toBe('history')
  })
})
