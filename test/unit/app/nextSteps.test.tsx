/** @module-tag slow */
import { render, waitFor } from '@testing-library/react'
import { use, useEffect } from 'react'
import { beforeEach, expect, test, vi } from 'vitest'
import { NextStepsPreparer } from '../../../src/app/run-page/NextStepsPreparer.tsx'
import { loadProtocol } from '../../../src/narration/registry.ts'
import { renderInBackground } from '../../../src/store/player/backgroundRender.ts'
import { jumpToStep, switchSteppingMode, usePlayer } from '../../../src/store/player/player.ts'
import { BackgroundRenderer, useTargetKeyStep } from '../../../src/store/player/shownRun.tsx'
import { listStepsVisitedInKeyStepMode } from '../../../src/store/player/stops.ts'
import { mainSession, useLoadedRun } from '../../../src/store/session/session.ts'
import { PreparedScenesContext, recordVisibleSize, useScene } from '../../../src/ui/stage/useScene.ts'
import { opened, scenarioOf } from './testLab.ts'

const buildScene = vi.fn(({ cursor, target }) => `${cursor} to ${target}`)
const committed = []

function Figure() {
  const scene = useScene(buildScene, { cursor: useLoadedRun().cursor, target: useTargetKeyStep() })
  const prepared = use(PreparedScenesContext)
  useEffect(() => {
    recordVisibleSize(prepared, { width: 390, height: 500 })
    committed.push(scene)
  }, [prepared, scene])
  return <p>{scene}</p>
}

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
  buildScene.mockClear()
  committed.length = 0
})

test('the scenes of the next press are built while the page is idle, and are not shown before the press', async () => {
  const { container } = render(
    <BackgroundRenderer>
      <NextStepsPreparer>
        <Figure />
      </NextStepsPreparer>
    </BackgroundRenderer>,
  )
  // The previous key step is prepared last.
  await waitFor(() => expect(buildScene).toHaveBeenCalledWith({ cursor: keySteps[0], target: undefined }))
  expect([opened().cursor, committed]).toEqual([keySteps[1], [`${keySteps[1]} to undefined`]])

  buildScene.mockClear()
  usePlayer.getState().forward()
  await waitFor(() => expect(container.textContent).toBe(`${keySteps[2]} to undefined`))
  expect(committed.length).toBeGreaterThan(2)
  expect(buildScene.mock.results.filter(({ value }) => committed.includes(value))).toEqual([])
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
