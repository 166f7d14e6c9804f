import { expect, test } from 'vitest'
import { layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { layOutReduceResult, layOutReducerRows } from '../../../../src/labs/mapreduce/layout/keyRows.ts'
import { formatKeyOrValue } from '../../../../src/narration/mapreduce/pairText.ts'
import { pairValueForDisplay } from '../../../../src/protocols/mapreduce/data/byteStrings.ts'

const layout = layOutJobFigure({ width: 1366, height: 552 }, 1, { maps: 4, reducers: 3 }, 'shuffle')
const rowOf = (word, values) => ({ word, values, fresh: [], sum: undefined })
const place = (rows, height, ...rest) => layOutReducerRows(rows, { x: 0, y: 0, width: 240, height }, layout, ...rest)
const textsOf = (tokens) => tokens.map(({ text }) => text)

test('a reducer wraps long values if it has spare lines, and otherwise omits whole values', () => {
  const rows = [rowOf('u2', ['["order","ink"]', '["user","Bob"]'])]
  const [key, first, second] = place(rows, 120).rows[0].tokens
  expect(textsOf([first, second])).toEqual(['[order, ink]', '[user, Bob]'])
  expect([first.y, second.x]).toEqual([key.y, first.x])
  expect(second.y).toBeGreaterThan(first.y + first.height)
  expect(textsOf(place(rows, 50).rows[0].tokens)).toEqual(['u2', '[order, ink]', '…'])
})

test('a long key and a long list are truncated to the width of the box', () => {
  const { tokens } = place([rowOf('a rose by any other name', Array(20).fill(12))], 60).rows[0]
  expect(tokens[0].text).toMatch(/^a rose.*…$/)
  expect(textsOf(tokens.slice(1)).join(' ')).toMatch(/^(12 )+…$/)
  for (const { x, width } of tokens) expect(x + width).toBeLessThanOrEqual(240)
})

test('truncated keys of a secondary sort keep the field that orders them', () => {
  const rows = [29, 28, 9].map((degrees) => rowOf(`Santiago de Compostela\\t${degrees}`, Array(6).fill('')))
  const keys = place(rows, 160).rows.map(({ tokens }) => tokens[0].text)
  expect(keys.join(' ')).toMatch(/^San.*…29 San.*…28 San.*…9$/)
})

test('a reducer with too many keys keeps the marked key visible, and counts the hidden keys', () => {
  const { rows, note } = place(
    Array.from('abcdefgh', (word) => rowOf(word, [1])),
    100,
    'g',
  )
  expect(rows.map(({ row }) => row.word)).toEqual(['a', 'b', 'g'])
  expect(textsOf(note)).toEqual(['5 more'])
})

test('a value in flight has an empty slot after the values that have arrived', () => {
  const { tokens } = place([rowOf('be', [2])], 100, undefined, [
    ['be', 2],
    ['it', 2],
  ]).rows[0]
  expect(tokens.map(({ pill }) => pill)).toEqual([undefined, 'colored', 'slot'])
})

test.each([
  ['[0.43333333333333335,[1]]', '[0.433,[1]]'],
  ['[-2.6999999999999997,1.2345e-9]', '[-2.7,1.2345e-9]'],
  ['["v1.23456",1.23456]', '["v1.23456",1.235]'],
  ['\t[1.23456]', '[1.23456]'],
])('the figure rounds the numbers of a list, but not those in a string: %j', (value, shown) => {
  expect(pairValueForDisplay(value)).toBe(shown)
})

test.each([
  ['["user","Ann"]', '[user, Ann]'],
  ['["be or",[1,2]]', '[be or, [1, 2]]'],
  ['["","3","a,b","x]","null"," a"]', '["", "3", "a,b", "x]", "null", " a"]'],
  ['{"sum":3,"of":"a"}', '{sum: 3, of: a}'],
  ['[3, "ash"]', '[3, "ash"]'],
  ['["a b",1]', '[a b, 1]'],
  ['["not","closed"', '["not","closed"'],
  ['1,"a"', '1,"a"'],
])('the figure quotes only the ambiguous strings of a list: %s', (value, shown) => {
  expect(formatKeyOrValue(value)).toBe(shown)
})

test('a key of several words wraps if there are spare lines', () => {
  const key = 'But no such roses see I in her cheeks'
  expect(textsOf(place([rowOf(key, [1])], 160).rows[0].tokens).join(' ')).toBe(`${key} 1`)
})

test('a result that does not fit is counted instead of cut', () => {
  const [row] = place([{ ...rowOf('a', [1]), sum: 'Rome, [21, Tue]', outputLines: 1 }], 100).rows
  const resultIn = (width) => layOutReduceResult(row, { x: 0, y: 0, width, height: 100 }, layout)[0].text
  expect([resultIn(100), resultIn(180)]).toEqual(['1 pair', 'Rome, [21, Tue]'])
})

test('the followed key shows all its values among many longer keys', () => {
  const rows = [
    ...Array.from({ length: 20 }, (_, i) => rowOf(`Representative${i}`, [1])),
    rowOf('of', [17, 18, 20, 21, 22, 23]),
  ]
  expect(textsOf(place(rows, 160, 'of').rows.at(-1).tokens).join(' ')).toBe('of 17 18 20 21 22 23')
})
