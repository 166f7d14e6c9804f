import { readFileSync } from 'node:fs'
import { act, render } from '@testing-library/react'
import { beforeEach, expect, test } from 'vitest'
import { mapReduceBeliefs } from '../../../src/labs/mapreduce/builder/jobOrHdfs.ts'
import { readScenario } from '../../../src/loading/readScenario.ts'
import { useCurrentLectureStopStore } from '../../../src/store/presentedStop.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView } from '../../../src/store/view.ts'
import { FigureWithBeliefs } from '../../../src/ui/beliefs/FigureWithBeliefs.tsx'

const findCard = () => document.querySelector('[data-beliefs=master]')

beforeEach(async () => {
  useCurrentLectureStopStore.setState(useCurrentLectureStopStore.getInitialState())
  mainView.setState({ revealsFuture: true })
  const { scenario } = await readScenario(readFileSync('public/scenarios/mapreduce-word-count.json', 'utf8'))
  await mainSession.getState().open(scenario, {})
  mainView.getState().select('master')
  render(
    <FigureWithBeliefs source={mapReduceBeliefs} hasPanel={false}>
      figure
    </FigureWithBeliefs>,
  )
})

test('beside a question or a task, the card opens only if the screen asks for it', () => {
  expect(findCard()).not.toBeNull()
  act(() => useCurrentLectureStopStore.setState({ hasActivity: true }))
  expect(findCard()).toBeNull()
  act(() => mainView.setState({ toggles: { beliefs: true } }))
  expect(findCard()).toBeNull()
  act(() => useCurrentLectureStopStore.setState({ hasActivity: false }))
  act(() => useCurrentLectureStopStore.setState({ hasActivity: true, fixedToggles: { beliefs: true } }))
  expect(findCard()).not.toBeNull()
})

test('Predict hides the card', () => {
  expect(findCard()).not.toBeNull()
  act(() => {
    mainView.setState({ revealsFuture: false })
    mainSession.getState().refreshFrame()
  })
  expect(findCard()).toBeNull()
})
