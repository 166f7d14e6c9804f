import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { areEqualAsJson, diffLargeValues } from '../../../src/engine/record/difference.ts'

const many = Array.from({ length: 600 }, (_, i) => `task ${i}`)

test('a small field is not diffed, and a large field is reduced to its changed entries', () => {
  expect(diffLargeValues([1, 2], [1, 3])).toBeUndefined()
  expect(diffLargeValues(null, many)).toBeUndefined()
  expect(diffLargeValues(many, many.with(7, 'x').with(500, 'y'))).toEqual({
    before: { 7: 'task 7', 500: 'task 500' },
    after: { 7: 'x', 500: 'y' },
  })
  expect(diffLargeValues(many, many.slice(1))).toEqual({ before: { 0: 'task 0' }, after: {} })
  expect(diffLargeValues(many, [...many, 'last'])).toEqual({ before: {}, after: { 600: 'last' } })
})

test('a large nested entry is diffed, and a small nested entry is given in full', () => {
  const before = { F1: { group: '*', tasks: { a: { state: 'waiting', cpus: 1 } } }, F2: many }
  const after = {
    ...before,
    F1: { group: '*', tasks: { a: { state: 'running', cpus: 1 } } },
    F2: many.with(3, 'x'),
  }
  expect(diffLargeValues(before, after)).toEqual({
    before: { F1: before.F1, F2: { 3: 'task 3' } },
    after: { F1: after.F1, F2: { 3: 'x' } },
  })
})

/** Applies a diff to a list: removes the entries in `before` and inserts the entries in `after` at their indexes. */
function patched(list, { before, after }) {
  const kept = list.filter((_, i) => !(i in before))
  const length = kept.length + Object.keys(after).length
  return Array.from({ length }, (_, i) => (i in after ? after[i] : kept.shift()))
}

test('applying the diff to the first list gives the second list', async () => {
  const entries = fc.array(fc.nat(3), { maxLength: 6 })
  const lists = fc.tuple(entries, entries, fc.nat(600))
  await fc.assert(
    fc.property(lists, ([removed, added, at]) => {
      const before = many.toSpliced(at, 0, ...removed)
      const after = many.toSpliced(at, 0, ...added)
      expect(patched(before, diffLargeValues(before, after))).toEqual(after)
    }),
    { numRuns: 100, seed: 1 },
  )
})

test('two values are the same data exactly if their JSON is equal', async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 2 }), fc.jsonValue({ maxDepth: 2 }), (a, b) => {
      expect(areEqualAsJson(a, structuredClone(a))).toBe(true)
      expect(areEqualAsJson(a, b)).toBe(JSON.stringify(a) === JSON.stringify(b))
    }),
    { numRuns: 300, seed: 1 },
  )
})
