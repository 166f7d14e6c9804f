import { expect, test, vi } from 'vitest'
import { getOrCompute } from '../../../src/protocols/collections.ts'

test('getOrCompute creates the value for a key only once, even if the value is false', () => {
  const cache = new Map<string, boolean>()
  const create = vi.fn(() => false)
  expect([getOrCompute(cache, 'a', create), getOrCompute(cache, 'a', create)]).toEqual([false, false])
  expect(create).toHaveBeenCalledOnce()
})
