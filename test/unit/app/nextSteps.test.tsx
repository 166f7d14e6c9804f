/** @module-tag slow */
import { render, waitFor } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import { KeyStepTogglesProvider, SessionBeforeDeliveryProvider } from '../../../src/app/presenter/KeyStepScope.tsx'
import { loadProtocol } from '../../../src/narration/registry.ts'
import { jumpToStep, switchSteppingMode, usePlayer } from '../../../src/store/player/player.ts'
import { listStepsVisitedInKeyStepMode } from '../../../src/store/player/stops.ts'
import { mainSession, useLoadedRun } from '../../../src/store/session/session.ts'
import { useScene } from '../../../src/ui/stage/useScene.ts'
import { useSceneInput } from '../../../src/ui/stage/useSceneInput.ts'
import { useStage } from '../../../src/ui/stage/useStage.ts'
import { opened, scenarioOf } from './testLab.ts'

const buildScene = vi.fn(({ frame, isAnimating }) => ({ text: `${frame.cursor} ${isAnimating}` }))
const TOGGLES = []
const SIZE = { width: 390, height: 500 }
const shown = new Set()

function Figure() {
  const stage = { ...useStage(TOGGLES), size: SIZE }
  const scene = useScene(stage, buildScene, useSceneInput(useLoadedRun(), stage))
  shown.add(scene)
  return <p>{scene.text}</p>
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
  shown.clear()
})

test('the scenes of the next press are built while the page is idle, and the press builds none', async () => {
  const { container } = render(
    <KeyStepTogglesProvider>
      <SessionBeforeDeliveryProvider>
        <Figure />
      </SessionBeforeDeliveryProvider>
    </KeyStepTogglesProvider>,
  )
  // The previous key step is prepared last.
  await waitFor(() => expect(buildScene).toHaveReturnedWith({ text: `${keySteps[0]} false` }))
  expect([opened().cursor, shown.size]).toEqual([keySteps[1], 1])

  buildScene.mockClear()
  usePlayer.getState().forward()
  await waitFor(() => expect(shown.size).toBeGreaterThan(2))
  await waitFor(() => expect([opened().cursor, container.textContent.split(' ')[1]]).toEqual([keySteps[2], 'false']))
  expect(buildScene.mock.results.filter(({ value }) => shown.has(value))).toEqual([])
})
