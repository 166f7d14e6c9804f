import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { closePanel, isPanelOpen, openPanel } from '../../../src/store/panel.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { chordScenario } from '../../support/scenarios.ts'

const openRun = () =>
  mainSession.getState().open(chordScenario([{ do: 'lookup', from: 4, key: 37 }]), { builtIn: undefined })
const goTo = (step: number) => mainSession.getState().goTo(step)

beforeEach(async () => {
  await openRun()
})
afterEach(closePanel)

test('by default, a panel closes when the step changes', () => {
  openPanel('Why')
  expect(isPanelOpen('Why')).toBe(true)
  goTo(1)
  expect(isPanelOpen('Why')).toBe(false)
})

test('a new panel replaces the open panel and its step handler', () => {
  const onStepChange = vi.fn()
  openPanel('Why')
  openPanel('Futures', onStepChange)
  goTo(1)
  expect([isPanelOpen('Why'), isPanelOpen('Futures')]).toEqual([false, true])
  expect(onStepChange).toHaveBeenCalledExactlyOnceWith(1)
})

test('a panel closes when another run opens, and its step handler is no longer called', async () => {
  const onStepChange = vi.fn()
  openPanel('Why', onStepChange)
  await openRun()
  goTo(1)
  expect(isPanelOpen('Why')).toBe(false)
  expect(onStepChange).not.toHaveBeenCalled()
})
