import { act, fireEvent, renderHook } from '@testing-library/react'
import { expect, onTestFinished, test, vi } from 'vitest'
import { useIsTappingOver } from '../../../src/app/summary/useIsTappingOver.ts'

test('a series of fast taps is over only after a pause', () => {
  vi.useFakeTimers()
  onTestFinished(() => vi.useRealTimers())
  const { result } = renderHook(useIsTappingOver)
  for (let tap = 0; tap < 5; tap++) {
    act(() => void vi.advanceTimersByTime(400))
    fireEvent.pointerDown(document.body)
  }
  expect(result.current).toBe(false)
  act(() => void vi.advanceTimersByTime(600))
  fireEvent.pointerDown(document.body)
  expect(result.current).toBe(true)
})
