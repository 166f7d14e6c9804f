import { expect, test } from 'vitest'
import { ValueInterningTable } from '../../../../src/engine/checker/storage/internTable.ts'
import { copyData, hashData } from '../../../../src/engine/checker/storage/plainData.ts'

const idsOf = (...values) => {
  const table = new ValueInterningTable()
  return values.map((value) => table.numberOf(value))
}

test('the order of fields and undefined fields do not change the id of a value', () => {
  expect(idsOf({ a: 1, b: [{ c: 'x' }] }, { b: [{ c: 'x', d: undefined }], a: 1 })).toEqual([0, 0])
})

test('different values get different ids', () => {
  const values = [[1, 2], [2, 1], [], {}, { a: 1 }, { a: '1' }, { a: null }, { a: 1, b: 1 }, null, undefined]
  expect(idsOf(...values, ...structuredClone(values))).toEqual([...values.keys(), ...values.keys()])
})

test('values with the same hash get different ids', () => {
  const [a, b] = [{ list: [2 ** 40 + 1] }, { list: [2 ** 41 + 1] }]
  expect(hashData(a)).toBe(hashData(b))
  expect(idsOf(a, b, copyData(a), copyData(b))).toEqual([0, 1, 0, 1])
})

test('a new value shares its unchanged parts with the earlier value, and keeps its order of fields', () => {
  const earlier = { same: [{ a: 1 }], changed: [{ a: 1 }, { b: 2 }], reordered: { x: 1, y: 2 } }
  const value = { ...copyData(earlier), reordered: { y: 2, x: 1 } }
  value.changed[1].b = 3
  new ValueInterningTable().numberOf(value, value, earlier)
  expect(value.same).toBe(earlier.same)
  expect(value.changed[0]).toBe(earlier.changed[0])
  expect([earlier.changed[1].b, value.changed[1].b]).toEqual([2, 3])
  expect(Object.keys(value.reordered)).toEqual(['y', 'x'])
})
