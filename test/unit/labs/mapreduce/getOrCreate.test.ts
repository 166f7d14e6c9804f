import { expect, test, vi } from 'vitest'
import { getOrCreate } from '../../../../src/labs/mapreduce/getOrCreate.ts'

test('getOrCreate creates the value for a key only once, even if the value is false', () => {
  const cache = new Map<string, boolean>()
  const create = vi.fn(() => false)
  expect([getOrCreate(cache, 'a', create), getOrCreate(cache, 'a', create)]).toEqual([false, false])
  expect(create).toHaveBeenCalledOnce()
})
