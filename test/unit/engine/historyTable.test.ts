import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseOperationHistory, startsWithHistoryRecord } from '../../../src/engine/linearizability/readHistory.ts'
import { linearizability } from '../../../src/index.ts'

const maelstrom = readFileSync('test/cases/lin-maelstrom-history.txt', 'utf8')

test.each([
  ['as written', maelstrom],
  ['with CRLF', maelstrom.replaceAll('\n', '\r\n')],
  ['with spaces for tabs', maelstrom.replaceAll('\t', '   ')],
  ['starting with the nemesis', `:nemesis\t:info\t:start\tnil\n${maelstrom}`],
  ['with a multiline error', maelstrom.replace(':net-timeout', 'closed: "a (b\n  at Client.java:7')],
])('history.txt %s has a stale read of key 7', (_, text) => {
  expect(startsWithHistoryRecord(text)).toBe(true)
  const { verdict, operations, witness } = linearizability(text)
  expect([verdict, operations]).toEqual([false, 8])
  expect(new Set(witness.map(({ key }) => key))).toEqual(new Set([7]))
})

test('the history is linearizable once the last read returns the latest value', () => {
  expect(linearizability(maelstrom.replace(':read\t[7 1]', ':read\t[7 2]')).verdict).toBe(true)
})

test('a table gives the same operations as its EDN form', () => {
  const events = [
    [0, ':invoke', ':write', '"a b"'],
    [1, ':invoke', ':cas', '["a b" 2]'],
    [0, ':ok', ':write', '"a b"'],
    [1, ':info', ':cas', '["a b" 2]'],
  ]
  const table = parseOperationHistory(events.map((event) => event.join('\t')).join('\n'))
  const edn = events.map(([process, type, f, value]) => `{:process ${process} :type ${type} :f ${f} :value ${value}}`)
  expect(table.operations).toHaveLength(2)
  expect(table).toEqual(parseOperationHistory(edn.join('\n')))
})

test('damaged rows are reported by line, also after an error column', () => {
  const rows = [
    '0\t:invoke\t:read\tnil',
    'noise',
    '0\t:fail\t:read\tnil\t:timeout',
    '1\t:invoke\t:read',
    '2\t:invoke\t:write\t[7',
    '3\t:invoke\t:txn\t[]',
  ]
  const { errors } = parseOperationHistory(rows.join('\n'))
  expect(errors.map(({ path }) => Number(/\d+/.exec(path)[0]))).toEqual([2, 4, 5, 6])
  expect(errors.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "expected a process, a type, a function and a value, such as 0 :ok :read [7 1]",
      "expected a process, a type, a function and a value, such as 0 :ok :read [7 1]",
      "the input ends in the middle of a value",
      "expected one of read, write, cas, got "txn"",
    ]
  `)
})

test('a numbered list is not a history', () => {
  expect(startsWithHistoryRecord('1\tinvoke the muse\n2\tok')).toBe(false)
})
