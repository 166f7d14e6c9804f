import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { parseSlice, selectForCi, sliceOfCommit, takeSlice } from '../../../scripts/test-slices.mjs'

const slicesOf = (count) => range(1, count + 1).map((number) => ({ number, count }))

test.each([1, 4, 10])('%i slices contain every test exactly once', (count) => {
  const tests = range(23)
  expect(
    slicesOf(count)
      .flatMap((slice) => takeSlice(tests, slice))
      .toSorted((a, b) => a - b),
  ).toEqual(tests)
})

test('every slice of CI has the released files, the stories and the journeys', () => {
  const always = [
    ['released/scenarios.test.ts'],
    ['unit/narration/story/mesos.test.ts'],
    ['released/storedData.spec.ts', 'first'],
    ['released/storedData.spec.ts', 'second'],
    ['e2e/tour.spec.ts', 'journey'],
  ]
  const others = [['e2e/tour.spec.ts', 'edge case'], ['property/raft.test.ts']]
  const entries = [...always, ...others].map(([file, title]) => ({ file, title }))
  expect(slicesOf(2).map((slice) => selectForCi(entries, slice))).toEqual([
    [...entries.slice(0, 5), entries[5]],
    [...entries.slice(0, 5), entries[6]],
  ])
})

test('commits select every slice', () => {
  const slices = range(100).map((commit) => sliceOfCommit(commit.toString(16).padStart(8, '0').padEnd(40, 'f')))
  expect(new Set(slices.map(({ number }) => number))).toEqual(new Set(range(1, slices[0].count + 1)))
})

test('a slice is chosen as K/N', () => {
  expect(parseSlice('3/10')).toEqual({ number: 3, count: 10 })
  expect(['0/4', '5/4', '3', '', '1/2/3'].map(parseSlice)).toEqual(Array(5).fill(undefined))
})
