import { describe, expect, test } from 'vitest'
import { decodeTextFile, decodeToUtf8 } from '../../../src/engine/text/decode.ts'

const TEXT = 'to be or not to be\nl’été à Paris: 5 €\n'

const utf8 = (text) => new TextEncoder().encode(text)
const bytes = (text) => Uint8Array.from(text, (char) => char.charCodeAt(0))
const utf16 = (text, isLittle) =>
  Uint8Array.from(
    Array.from({ length: text.length }, (_, i) => text.charCodeAt(i)).flatMap((code) =>
      isLittle ? [code & 255, code >> 8] : [code >> 8, code & 255],
    ),
  )

/** The same text in the encodings that editors commonly use. */
const saved = [
  ['UTF-8', utf8(TEXT)],
  ['UTF-8 with a BOM', utf8(`\uFEFF${TEXT}`)],
  ['UTF-16 LE with a BOM', utf16(`\uFEFF${TEXT}`, true)],
  ['UTF-16 BE with a BOM', utf16(`\uFEFF${TEXT}`, false)],
  ['UTF-16 LE', utf16(TEXT, true)],
  ['UTF-16 BE', utf16(TEXT, false)],
]

describe('decoding a text in common encodings', () => {
  test.each(saved)('%s is decoded without a warning and without a byte order mark in the first word', (name, given) => {
    const encoding = name.replace(/ .*/, '')
    expect(decodeTextFile(given)).toEqual({ ok: true, text: TEXT, encoding, note: undefined })
    expect(decodeToUtf8(given)).toEqual({ ok: true, bytes: utf8(TEXT), encoding, note: undefined })
  })

  test('Windows-1252 is decoded with a warning', () => {
    const given = bytes('to be or not to be\nl\x92\xE9t\xE9 \xE0 Paris: 5 \x80\n')
    const { note } = decodeTextFile(given)
    expect(note).toBeTypeOf('string')
    expect(note).toMatchInlineSnapshot(
      `"is not UTF-8, so it was read as Windows-1252. If some letters look wrong, save the file as UTF-8"`,
    )
    expect(decodeTextFile(given)).toEqual({ ok: true, text: TEXT, encoding: 'Windows-1252', note })
    expect(decodeToUtf8(given)).toEqual({ ok: true, bytes: utf8(TEXT), encoding: 'Windows-1252', note })
  })

  test('four accented words stay four distinct words', () => {
    expect(decodeTextFile(bytes('\xE9 \xE8 \xEA \xE0'))).toMatchObject({ text: 'é è ê à' })
  })

  test('partly damaged UTF-8 is decoded with a warning', () => {
    const part = utf8('Über größere Wörter kostet es 5 €')
    const { text, note } = decodeTextFile(part.subarray(0, -1))
    expect(text).toBe('Über größere Wörter kostet es 5 \uFFFD')
    expect(note).toBeTypeOf('string')
    expect(note).toMatchInlineSnapshot(`"is damaged: one character is not valid UTF-8 and will be shown as �"`)
  })
})

describe('rejected input gets an error that names the cause', () => {
  test.each([
    ['GBK', bytes('\xC3\xA8 \xB9\xB7 \xC3\xA8')],
    ['Windows-1251', bytes('\xEF\xF0\xE8\xE2\xE5\xF2 \xEC\xE8\xF0')],
    ['an image', bytes('\x89PNG\r\n\x1A\n\0\0\0\rIHDR')],
    ['a document', bytes('PK\x03\x04\x14\0')],
    ['a program', bytes('\x7FELF\x02\x01\x01\0\0\0')],
    ['zero bytes between letters', bytes('A\0B')],
  ])('%s', (_, given) => {
    expect(decodeTextFile(given)).toEqual({ ok: false, why: expect.any(String) })
    expect(decodeTextFile(given).why).toMatchSnapshot()
    expect(decodeToUtf8(given)).toEqual(decodeTextFile(given))
  })
})

test('CR line endings become LF, and CRLF line endings are kept', () => {
  expect(decodeTextFile(utf8('a\rb\r'))).toMatchObject({ text: 'a\nb\n' })
  expect(decodeToUtf8(utf8('a\rb\r'))).toMatchObject({ bytes: utf8('a\nb\n') })
  expect(decodeTextFile(utf8('a\r\nb\r\n'))).toMatchObject({ text: 'a\r\nb\r\n' })
})
