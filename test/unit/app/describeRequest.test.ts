import { expect, test } from 'vitest'
import { describeRequest } from '../../../src/app/outcome/describeChanges.ts'

test.each([
  [{ do: 'put', key: 'balance', value: '1000' }, 'started a write of balance = 1000'],
  [{ do: 'lookup', key: 0 }, 'started a lookup of key 0'],
  [{ do: 'read', file: 'book.txt' }, 'started a read of book.txt'],
  [{ do: 'join', node: 0 }, 'added node 0'],
  [{ do: 'lookup', key: 9, names: { keys: ['banana'] } }, 'started a lookup of key 9 (“banana” hashes to 9)'],
  [{ do: 'submit', framework: 'A' }, 'submitted tasks to A'],
  [{ do: 'read' }, undefined],
])('the What if strip describes %j', (action, text) => expect(describeRequest(action)).toBe(text))
