import { expect, test } from 'vitest'
import { isStorageSharedAt } from '../../../src/store/drafts/isStorageShared.ts'

test.each([
  ['https://course.example.edu/', false],
  ['http://localhost:4173/index.html?speaker=1#/teach', false],
  ['https://example.edu/course/', true],
  ['https://example.edu/~ada/index.html', true],
  ['https://example.edu/clusterscope.html', true],
  ['file:///index.html', true],
  ['blob:https://example.edu/1234', true],
])('the storage of %s is shared: %s', (url, isShared) => {
  expect(isStorageSharedAt(new URL(url))).toBe(isShared)
})
