import { renderHook } from '@testing-library/react'
import { StrictMode } from 'react'
import { expect, test, vi } from 'vitest'
import { useUrlSync } from '../../../src/app/routing/links.ts'

test('in React’s development mode, the first URL is opened only once', async () => {
  const lectures = { isLecturePath: () => false, loadPage: vi.fn(), openFirstUrl: vi.fn(async () => {}) }
  const labs = []
  const { unmount } = renderHook(() => useUrlSync(labs, lectures), { wrapper: StrictMode })
  await vi.waitFor(() => expect(lectures.openFirstUrl).toHaveBeenCalled())
  expect(lectures.openFirstUrl).toHaveBeenCalledTimes(1)
  unmount()
})
