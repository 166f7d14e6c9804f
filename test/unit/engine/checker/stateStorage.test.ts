import { expect, test } from 'vitest'
import { MemoryBudget, MemoryLimitError } from '../../../../src/engine/checker/memoryBudget.ts'
import { IntegerPairInterningTable } from '../../../../src/engine/checker/storage/pairIndex.ts'
import { StateQueue } from '../../../../src/engine/checker/storage/stateQueue.ts'

test('the queue returns states of any length and with any 32-bit numbers, in order', () => {
  const queue = new StateQueue(new MemoryBudget())
  const states = [[], [0, 127, 128, 16_383, 16_384, 2 ** 31, 2 ** 32 - 1], [...Array(12_000).keys()], [5]]
  for (const state of states) queue.push(state)
  expect(states.map(() => queue.shift().join())).toEqual(states.map((state) => state.join()))
  expect(queue.isEmpty).toBe(true)
})

test('only the states that are still in the queue count against the memory limit', () => {
  const queue = new StateQueue(new MemoryBudget(0.1))
  const state = Array(10_000).fill(1)
  for (let i = 0; i < 20; i++) {
    queue.push(state)
    queue.shift()
  }
  expect(() => {
    for (let i = 0; i < 20; i++) queue.push(state)
  }).toThrow(MemoryLimitError)
})

test('pairs keep their indices while the table grows', () => {
  const index = new IntegerPairInterningTable(new MemoryBudget())
  const numbers = [...Array(1000).keys()]
  const addAll = () => numbers.map((i) => index.add(i % 10, -Math.floor(i / 10)))
  expect([addAll(), addAll()]).toEqual([numbers, numbers])
})
