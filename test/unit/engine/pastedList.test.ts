import { expect, test } from 'vitest'
import { parsePastedInteger, parsePastedIntegers, splitPastedTable } from '../../../src/engine/text/pastedList.ts'

const RANGE = { min: 0, max: 63 }

test.each([
  'N8, N14 and N44',
  '{8; 14; 44}.',
  'nodes 8, 14, and 44',
  '8\r\n14\r\n44\r\n',
  '- K8\n- K14\n- K44',
  '0x8\t0x0E\t2Ch',
  '８，１４，４４',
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

test.each(['A\t1\t4\nB\t3\t1\n', '| A | 1 | 4 |\n|---|---|---|\n| B | 3 | 1 |', 'A <1, 4>\nB <3, 1>'])(
  'reads the table %j',
  (text) => {
    expect(splitPastedTable(text)).toEqual([
      ['A', '1', '4'],
      ['B', '3', '1'],
    ])
  },
)
