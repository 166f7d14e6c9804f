import { describe, expect, test } from 'vitest'
import { encodeUtf8 } from '../../../../src/engine/input/utf8.ts'
import { javaStringHash } from '../../../../src/engine/text/javaStringHash.ts'
import {
  formatReducerLetterRange,
  hadoopTextHash,
  reducerForKey,
} from '../../../../src/protocols/mapreduce/data/partitioners.ts'

describe('partitioners (R2: partition = hash(k′) mod n)', () => {
  test.each([
    ['Hello', 69609650, 98238801],
    ['World', 83766130, 112395281],
    ['Bye', 67278, 97069],
    ['Hadoop', -2140997563, -1253493882],
    ['Goodbye', 1871675633, -680481328],
  ])('for %s, Java’s String.hashCode is %i and Hadoop’s Text.hashCode is %i', (word, asString, asText) => {
    expect(javaStringHash(word)).toBe(asString)
    expect(hadoopTextHash(encodeUtf8(word))).toBe(asText)
  })

  test('a negative hash is masked with 0x7fffffff as in Hadoop, instead of using its absolute value', () => {
    expect(reducerForKey('Hadoop', 'hash', 10)).toBe((-2140997563 & 0x7fffffff) % 10)
    expect(reducerForKey('Hadoop', 'hash', 10)).not.toBe(2140997563 % 10)
    expect(reducerForKey('Goodbye', 'text', 7)).toBe((-680481328 & 0x7fffffff) % 7)
  })

  test('for non-ASCII keys, String hashes UTF-16 code units and Text hashes signed UTF-8 bytes', () => {
    expect(javaStringHash('é')).toBe(233)
    expect(hadoopTextHash(encodeUtf8('é'))).toBe((31 + (0xc3 - 256)) * 31 + (0xa9 - 256))
    expect(reducerForKey(encodeUtf8('é'), 'hash', 100)).toBe(33)
  })

  test('firstLetter: three reducers get a to i, j to q and r to z in either case, and other keys go to the first reducer', () => {
    expect([0, 1, 2].map((reducer) => formatReducerLetterRange(reducer, 3, '-'))).toEqual(['a-i', 'j-q', 'r-z'])
    expect(formatReducerLetterRange(0, 3)).toMatchInlineSnapshot(`"a to i"`)
    const parts = 'aijqrzAIJQRZ'.split('').map((letter) => reducerForKey(letter, 'firstLetter', 3))
    expect(parts).toEqual([0, 0, 1, 1, 2, 2, 0, 0, 1, 1, 2, 2])
    expect(['7', '_', '{', '@', encodeUtf8('é')].map((key) => reducerForKey(key, 'firstLetter', 3))).toEqual([
      0, 0, 0, 0, 0,
    ])
  })

  test('firstLetter: every letter has exactly one reducer, even if there are more reducers than letters', () => {
    for (const reducers of [1, 2, 5, 26, 40, 100]) {
      const parts = 'abcdefghijklmnopqrstuvwxyz'.split('').map((key) => reducerForKey(key, 'firstLetter', reducers))
      expect(parts).toEqual([...parts].sort((a, b) => a - b))
      expect(parts.every((part) => part >= 0 && part < reducers)).toBe(true)
      parts.forEach((part, i) => {
        const [from, to = from] = formatReducerLetterRange(part, reducers, '-').split('-')
        const letter = String.fromCharCode(97 + i)
        expect(letter >= (from as string) && letter <= (to as string)).toBe(true)
      })
    }
  })
})
