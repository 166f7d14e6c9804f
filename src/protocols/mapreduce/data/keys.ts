import type { ByteString } from '../../../engine/input/utf8.ts'
import { decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'

type TupleKey = readonly (string | number)[]

/** A key as a user's function sees it: a string, or a tuple of strings and numbers. */
export type DecodedMapReduceKey = string | TupleKey

/**
 * Marks a key as a tuple. The tuple follows as JSON. UTF-8 never contains this byte, so a string key that looks like
 * JSON stays a string. The mark is internal: it is not counted in sizes and not written to output files.
 */
const TUPLE_PREFIX = '\xff'

export const isTupleKey = (key: ByteString): boolean => key[0] === TUPLE_PREFIX

export const withoutTuplePrefix = (key: ByteString): ByteString => (isTupleKey(key) ? key.slice(1) : key)

export function encodeUserKey(key: DecodedMapReduceKey): ByteString {
  return typeof key === 'string' ? encodeUtf8(key) : TUPLE_PREFIX + encodeUtf8(JSON.stringify(key))
}

export function decodeUserKey(key: ByteString): DecodedMapReduceKey {
  return isTupleKey(key) ? (JSON.parse(keyAsText(key)) as TupleKey) : decodeUtf8(key)
}

/** Returns a key as the page and the output files show it. A tuple is shown as JSON. */
export const keyAsText = (key: ByteString): string => decodeUtf8(withoutTuplePrefix(key))

/**
 * Returns the internal keys that are displayed as this text. Text such as `["a",1]` can be a string key or a tuple key.
 */
export const internalKeysForDisplayedKey = (text: ByteString): ByteString[] =>
  text[0] === '[' ? [text, TUPLE_PREFIX + text] : [text]

/**
 * Returns the keys in their default order. Strings come first, ordered by their bytes, as Hadoop compares Text. Tuples
 * follow, ordered element by element: numbers numerically and before strings, and a prefix before a longer tuple.
 */
export function sortKeysInDefaultOrder(keys: Iterable<ByteString>): ByteString[] {
  const strings: ByteString[] = []
  const tuples: { readonly key: ByteString; readonly elements: TupleKey }[] = []
  for (const key of keys) {
    if (!isTupleKey(key)) strings.push(key)
    else {
      const tuple = decodeUserKey(key) as TupleKey
      tuples.push({ key, elements: tuple.map((item) => (typeof item === 'string' ? encodeUtf8(item) : item)) })
    }
  }
  tuples.sort((a, b) => compareTuples(a.elements, b.elements))
  return strings.sort().concat(tuples.map(({ key }) => key))
}

function compareTuples(a: TupleKey, b: TupleKey): number {
  for (let i = 0; i < a.length && i < b.length; i++) {
    const [x, y] = [a[i] as string | number, b[i] as string | number]
    if (typeof x !== typeof y) return typeof x === 'number' ? -1 : 1
    if (x !== y) return x < y ? -1 : 1
  }
  return a.length - b.length
}
