import { describe, expect, test } from 'vitest'
import { createKeyValueLineSplitter } from '../../../../src/cli/streaming/run/pairLines.ts'
import { encodeUtf8 } from '../../../../src/engine/input/utf8.ts'
import { createKeyComparator } from '../../../../src/protocols/mapreduce/hadoop/keyComparator.ts'
import { findInvalidKeyFieldOptions } from '../../../../src/protocols/mapreduce/hadoop/keyFields.ts'
import { createPartitioner } from '../../../../src/protocols/mapreduce/hadoop/keyPartitioner.ts'

/**
 * These values come from the classes in `org.apache.hadoop.mapred.lib` of hadoop-client-api 3.4.2. A Java program
 * configured each class with a JobConf that held the options and the separator. It then printed the sign of
 * `KeyFieldBasedComparator.compare` for the two serialized Text keys, and `getPartition` of KeyFieldBasedPartitioner
 * and of HashPartitioner for the first key and 1,009 reducers.
 */
const HADOOP_VALUES: [options: string, separator: string, a: string, b: string, ...results: number[]][] = [
  ['-k2,2nr', '\t', 'a\t9', 'b\t10', 1, 57, 246],
  ['-k2,2', '\t', 'a\t9', 'b\t10', 1, 57, 246],
  ['-k1,1 -k2,2n', '\t', 'a\t9', 'a\t10', -1, 37, 246],
  ['-k1,1r -k2,2n', '\t', 'a\t9', 'ab\t1', 1, 37, 246],
  ['-k 2', '.', 'x.b.c', 'y.b.d', -1, 857, 820],
  ['-k1,2', '.', '11.12.1.2', '11.12.4.1', 0, 1003, 605],
  ['-k1.2,1.3', ',', 'xab,1', 'yab,2', 0, 78, 495],
  ['-k1.2,1.4', ',', 'xa,1', 'xa,2', -1, 793, 103],
  ['-k2.2', ',', 'a,xb', 'b,ya', 1, 98, 934],
  ['-n', '\t', '-1.5', '-1.25', -1, 779, 56],
  ['-n', '\t', '1.50', '1.5', 0, 228, 514],
  ['-n', '\t', '-0', '0', 0, 434, 386],
  ['-n', '\t', '12345678901234567891', '12345678901234567890', 1, 871, 590],
  ['-n', '\t', '1e3', '2', -1, 830, 351],
  ['-n', '\t', 'pear', 'apple', 1, 120, 406],
  ['-nr', '\t', '2', '10', 1, 50, 81],
  ['-r -k1,1 -k2,2n', ',', 'a,2', 'b,10', 1, 30, 315],
  ['-r -k1,1 -k2,2n', ',', 'a,2', 'a,10', -1, 30, 315],
  ['-k2,2', '\t', 'a', 'b\tx', -1, 0, 128],
  ['-k2,2r', '\t', 'a', 'b\tx', 1, 0, 128],
  ['-k2,2', ',', 'a,,c', 'a,b,c', -1, 0, 597],
  ['-k1,1', '\t', 'é\t1', 'z\t1', 1, 736, 399],
  ['-k1,1r', '\t', '😀', '～', -1, 583, 173],
  ['-k2,2', '::', 'a::b::c', 'z::b::d', 0, 69, 615],
  ['-k3,3', '::', 'a::b::xyz', 'a::b::yxz', 1, 846, 739],
  ['-k2,2', '§', 'a§b', 'a§c', -1, 98, 552],
  ['', '\t', '日本\t1', '日本\t2', -1, 597, 435],
  ['-k1,1', '\t', '', 'a', -1, 0, 1],
  ['-k1.3,1', ',', 'a,xx', ',xxx', 1, 0, 956],
]

describe.each(HADOOP_VALUES)('options %j, separator %j, keys %j and %j', (options, separator, a, b, ...expected) => {
  test('the comparator and both partitioners give Hadoop’s values', () => {
    const keyFields = { options, separator: encodeUtf8(separator) }
    expect([
      createKeyComparator(keyFields).compare(encodeUtf8(a), encodeUtf8(b)),
      createPartitioner(keyFields, 1009)(encodeUtf8(a)),
      createPartitioner(undefined, 1009)(encodeUtf8(a)),
    ]).toEqual(expected)
  })
})

test('sort keys order numbers by value, in both directions', () => {
  const ascending = ['-1000', '-10.5', '-10.25', '-10', '-9', '-0.01', '0', '0.001', '0.01', '2', '10', '1234567890']
  const sorted = (options: string) => {
    const { sortKeyOf } = createKeyComparator({ options, separator: '\t' })
    return ascending.toSorted().sort((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1))
  }
  expect(sorted('-n')).toEqual(ascending)
  expect(sorted('-nr')).toEqual(ascending.toReversed())
})

test('a zero byte inside a field does not end the field', () => {
  const { compare } = createKeyComparator({ options: '-k1,1 -k2,2', separator: ',' })
  expect(compare('a,z', 'a\0,a')).toBe(-1)
  expect(compare('a\0\0,a', 'a\0,z')).toBe(1)
})

test('a field that both keys lack leaves the order to the next option', () => {
  expect(createKeyComparator({ options: '-k3,3 -k1,1', separator: ',' }).compare('b,1', 'a,1')).toBe(1)
})

test('finds the options that Hadoop would ignore or reject', () => {
  expect(findInvalidKeyFieldOptions('-k 1,1 -rn -k2.1,2.3nr -k0 -k2,2g -nr')).toEqual(['-rn', '-k0', '-k2,2g'])
})

// The rule is that of TextOutputReader in Hadoop Streaming.
test.each([
  ['a\tb\tc', '\t', 1, ['a', 'b\tc']],
  ['a.b.c.d', '.', 2, ['a.b', 'c.d']],
  ['a.b', '.', 2, ['a.b', '']],
  ['a\t', '\t', 1, ['a', '']],
  ['\ta', '\t', 1, ['', 'a']],
  ['a:::b::c', '::', 2, ['a:::b', 'c']],
])('splits %j at the separator %j after field %i', (line, separator, keyFields, expected) => {
  const parts: string[] = []
  const split = createKeyValueLineSplitter({ separator, keyFields }, (_, start, keyEnd, valueStart, end) => {
    parts.push(line.slice(start, keyEnd), line.slice(valueStart, end))
  })
  split(Buffer.from(line), 0, line.length)
  expect(parts).toEqual(expected)
})
