import { expect, test } from 'vitest'
import { parseNamedIntegerLists, parsePastedInteger, parsePastedIntegers } from '../../../src/engine/text/pastedList.ts'
import { createByteUnitConversionTable, parsePastedNumber } from '../../../src/engine/text/pastedNumber.ts'
import { parsePastedTable } from '../../../src/engine/text/pastedTable.ts'
import { parseFrameworks } from '../../../src/problems/mesos/cluster.ts'

const RANGE = { min: 0, max: 63 }

test.each([
  'N8, N14 and N44',
  '{8; 14; 44}.',
  'nodes 8, 14, and 44',
  '8\r\n14\r\n44\r\n',
  '- K8\n- K14\n- K44',
  '0x8\t0x0E\t2Ch',
  '８，１４，４４',
  '1. 8\n2. 14\n3. 44\n',
  '1) 8; 2) 14; 3) 44',
  'Nodes: (1) N8 (2) N14 (3) N44',
  '1. 8\n1. 14\n1. 44',
  '4. 8.\n5. 14.\n6. 44.',
  '(8) (14) (44)',
  '• 8; • 14; • 44',
  '\ufeff"8","14","44"',
  "['8', '14', '44']",
  '| Node |\n|---|\n| 8 |\n| 14 |\n| 44 |',
  'N8, 14, 44',
  'K8, K14 and 0x2c',
  'node 8 node 14 node 44',
  'node 8, node 14, node 44',
  '2³, 0b1110, 44.0',
])('reads the list %j', (text) => {
  expect(parsePastedIntegers(text, RANGE)).toEqual({ ok: true, value: [8, 14, 44] })
})

test.each(['64', '-1', '1.5', '2C', '3-5', 'x', '1e1', 'N8'])('names the invalid or repeated entry %s', (entry) => {
  const parsed = parsePastedIntegers(`8, ${entry}, 9`, { ...RANGE, isDistinct: true })
  expect(parsed).toEqual({ ok: false, error: expect.stringContaining(`“${entry}”`) })
})

test('limits the number of entries', () => {
  const rules = { ...RANGE, minCount: 2, maxCount: 3 }
  expect(['1', '1 2', '1 2 3', '1 2 3 4'].map((text) => parsePastedIntegers(text, rules).ok)).toEqual([
    false,
    true,
    true,
    false,
  ])
  expect(['', '7', '7 8'].map((text) => parsePastedInteger(text, RANGE).ok)).toEqual([false, true, false])
})

const LARGE = { min: 0, max: 99_999 }

test.each([
  '8. 14. 44.',
  '1. 2. 3.',
  '1. 8\n3. 14',
  '1\t8\n2\t14\n3\t44',
  '0,8\n1,14',
  '101\t8\n205\t14',
  '8 '.repeat(6000),
  '21,500',
  '21,500; 33,250',
  '12 000',
  '5,064',
  '12,000,40,000',
  '12.000',
  'N1 8, N2 14',
  'N1,8\nN2,14',
  '8 N1, 14 N2',
  'node 1: 8',
  'a) 8 b) 14',
  '1, 2, ..., 8',
  '8 - 14',
])('questions the list %j', (text) => {
  expect(parsePastedIntegers(text, LARGE).ok).toBe(false)
})

test('a comma separates thousands only if nothing else is possible', () => {
  expect(parsePastedIntegers('12,000, 21,500', LARGE).value).toEqual([12_000, 21_500])
  expect(parsePastedIntegers('21,500', { min: 0, max: 999 }).value).toEqual([21, 500])
  expect(parsePastedIntegers('12,000', { min: 0, max: 999 }).ok).toBe(false)
  expect(parsePastedIntegers('21,500', LARGE).error).toMatch(/21500.*21, 500/)
  for (const text of ['21,500', '21 500', "21'500"]) expect(parsePastedInteger(text, LARGE).value).toBe(21_500)
})

test.each([
  'key1 12000, key2 40000',
  'key1,12000\nkey2,40000',
  'Key\tHash\nkey1\t12,000\nkey2\t40,000',
  'hash("key1") = 12000; h(key2) = 40000',
  '1. key1 → 12000\n2. key2 -> 40000',
  '{"key1": 12000, "key2": 40000}',
])('reads the names in %j', (text) => {
  expect(parseNamedIntegerLists(text, LARGE).value).toEqual([
    { name: 'key1', values: [12_000] },
    { name: 'key2', values: [40_000] },
  ])
})

test.each([
  ['1.5', 1.5],
  ['1,5', 1.5],
  [',5', 0.5],
  ['0,125', 0.125],
  ['10,000', 10_000],
  ['10\u202f000,5', 10_000.5],
  ['1,00,000', 100_000],
  ['1,234.5', 1234.5],
  ['1.234,5', 1234.5],
  ['1.000.000', 1e6],
  ['1E+10', 1e10],
  ['10⁹', 1e9],
  ['−3', -3],
  ['512 MB', 0.5],
  ['2TiB.', 2048],
])('reads the number %j', (text, value) => {
  expect(parsePastedNumber(text, createByteUnitConversionTable(2 ** 30))).toEqual({ ok: true, value })
})

test.each(['', '1 5', '1,2,3', '1.2.3', '12,34,5', '1/2', '1½', '3-5', '4 GB', '5%', '1e999', '2 x 3', 'Infinity'])(
  'refuses the number %j',
  (text) => expect(parsePastedNumber(text).ok).toBe(false),
)

/** Returns the CPUs and memory of each framework, or undefined if the table or a cell is refused. */
function pasteFrameworks(text) {
  return parseFrameworks(text, false, 6).value?.flatMap(({ demand }) => [demand.cpus, demand.mem_gb])
}

test.each([
  'A\t1\t4\nB\t3\t1\n',
  '| A | 1 | 4 |\n|---|---|---|\n| B | 3 | 1 |',
  'A <1, 4>\nB <3, 1>',
  'A (1,4)\nB (3,1)',
  'A\t1\t4\t\t\nB\t3\t1\t\t\n',
  '\tA\t1\t4\n\t\t\t\n\tB\t3\t1',
  'Name\tRAM (GB)\tCPU\nA\t4\t1\nB\t1\t3\n',
  'Demands\t\t\n\tMemory (MB)\tCores\nA\t4096\t1\nB\t1,024\t3',
  'Name RAM (GB) CPU\nA 4 1\nB 1 3',
  '\ufeffcpus,mem_gb,framework\r\n1,4,A\r\n3,1,B',
  'Framework,CPUs per task,GB per task\nA,1,4\nB,3,1',
  '1. User A: <1 CPU, 4 GB RAM>\n2. User B: <3 CPUs, 1 GB RAM>',
  'User 1,1,4\nUser 2,3,1',
  'F1 1 4\nF2 3 1',
  'name,cpus,mem_mb\nA,1,4096\nB,3,1024',
  'Name\tCPU (cores)\tRAM (Mi)\nA\t1\t4096\nB\t3\t1024',
  'Name\tCPU\tRAM (M)\nA\t1\t4096\nB\t3\t1024',
  'Name\tCPU\tMemory in megabytes\nA\t1\t4096\nB\t3\t1024',
])('reads the table %j', (text) => {
  expect(pasteFrameworks(text)).toEqual([1, 4, 3, 1])
})

test.each([
  'A;1,5;4\r\nB;3;1\r\n',
  'sep=;\nA;1,5;4;\nB;3;1;',
  'A\t1,5\t4\nB\t3\t1',
  'A,"1,5",4\nB,3,1',
  'A 1,5 4\nB 3 1',
])('reads the decimal comma in %j', (text) => expect(pasteFrameworks(text)).toEqual([1.5, 4, 3, 1]))

test.each([
  'A,1,5,4\nB,3,1',
  'Name,CPU,RAM\nA,1,5,4\nB,3,5,1',
  'A;1,500;4\nB;3;1',
  'Name\tCPU (m)\tRAM\nA\t500\t4',
  'Name\tCPU\tDisk\nA\t1\t4',
  'Name\tCPU\tRAM\tGPU\nA\t1\t4\t2',
  'Name\tCPU (millicores)\tRAM\nA\t500\t4',
  '\tA\tB\nCPU\t1\t3\nRAM\t4\t1',
  'CPU\t1\t3\nRAM\t4\t1',
  'A\t1\t4\nTotal\t9\t18',
  'A <4 GB, 1 CPU>\nB <1 GB, 3 CPUs>',
  'A\t\t4\nB\t3\t1',
  'A\t1\t4\t1\t7',
])('questions the table %j', (text) => {
  expect(pasteFrameworks(text)).toBeUndefined()
})

test.each(['1,5', '4 GB', 'User 1', '4\r\n', '10 000'])('%j is one cell, not a table', (text) => {
  expect(parsePastedTable(text, [{ title: 'Name', header: /name/i }])).toBeUndefined()
})
