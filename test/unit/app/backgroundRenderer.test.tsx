/** @module-tag slow */
import { render, waitFor } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import { loadProtocol } from '../../../src/narration/registry.ts'
import { renderInBackground } from '../../../src/store/player/backgroundRender.ts'
import { jumpToStep, switchSteppingMode } from '../../../src/store/player/player.ts'
import { BackgroundRenderer, useTargetKeyStep } from '../../../src/store/player/shownRun.tsx'
import { listStepsVisitedInKeyStepMode } from '../../../src/store/player/stops.ts'
import { mainSession, useLoadedRun } from '../../../src/store/session/session.ts'
import { opened, scenarioOf } from './testLab.ts'

const Figure = () => <p>{`${useLoadedRun().cursor} to ${useTargetKeyStep()}`}</p>

let keySteps = []

beforeEach(async () => {
  // These tests depend on React's own scheduling, which `act` would replace.
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false)
  await loadProtocol('quorum')
  await mainSession.getState().open(scenarioOf('quorum-put-k14'), { builtIn: 'quorum-put-k14' })
  await waitFor(() => expect(opened().isRecording).toBe(false))
  switchSteppingMode('keySteps')
  keySteps = listStepsVisitedInKeyStepMode(opened())
  jumpToStep(keySteps[1])
})

test('the next move starts only when its step is on screen', async () => {
  const { container } = render(
    <BackgroundRenderer>
      <Figure />
    </BackgroundRenderer>,
  )
  const before = container.textContent
  const shownAtStart = new Promise((resolve) =>
    renderInBackground(
      () => mainSession.getState().goTo(1),
      () => resolve(container.textContent),
    ),
  )
  await Promise.resolve()
  expect(container.textContent).toBe(before)
  expect(await shownAtStart).toBe('1 to undefined')
})

test('a press counts while a step is rendered in the background', async () => {
  const { container } = render(
    <BackgroundRenderer>
      <Figure />
    </BackgroundRenderer>,
  )
  const startMove = vi.fn()
  renderInBackground(() => mainSession.getState().goTo(keySteps[1] + 1), startMove)
  jumpToStep(keySteps[3])
  await Promise.resolve()
  expect(container.textContent).toBe(`${keySteps[3]} to undefined`)
  expect(startMove).not.toHaveBeenCalled()
})
