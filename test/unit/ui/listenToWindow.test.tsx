import { expect, test, vi } from 'vitest'
import { combineCleanups, listenToWindow } from '../../../src/ui/dom/listenToWindow.ts'

test('window listeners receive their events until the combined cleanup runs', () => {
  const [resize, keydown] = [vi.fn(), vi.fn()]
  const stop = combineCleanups(listenToWindow({ resize }), listenToWindow({ keydown }, { capture: true }))
  const dispatchBoth = () => ['resize', 'keydown'].map((type) => window.dispatchEvent(new Event(type)))
  dispatchBoth()
  stop()
  dispatchBoth()
  expect(resize).toHaveBeenCalledOnce()
  expect(keydown).toHaveBeenCalledOnce()
})
