import { expect, test } from 'vitest'
import { seekClock, startClockAt } from '../../../src/store/clock/clock.ts'
import { clockReading, holdClock, isOnClock, useClock } from '../../../src/store/clock/clockState.ts'
import { stepThroughRun } from '../../../src/store/clock/stepThrough.ts'
import { toggleClock } from '../../../src/store/clock/toggleClock.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { closePanel, openPanel } from '../../../src/store/panel.ts'
import { jumpToStep } from '../../../src/store/player/player.ts'
import { editScenario } from '../../../src/store/session/editScenario.ts'
import { performAction } from '../../../src/store/session/performAction.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView, showPageInMainView } from '../../../src/store/view.ts'
import {
  countFrameRequests,
  leavePage,
  openBuilder,
  opened,
  reload,
  setReducedMotion,
  setUpBuilderPage,
  timeOnClock_us,
  waitForRecording,
  watch,
} from '../../support/builder.ts'

setUpBuilderPage()

const isSettled = () => opened().cursor === opened().length

async function crash(node) {
  performAction({ do: 'crash', node })
  await waitForRecording()
}

async function watchJob(duration_ms: number) {
  await openBuilder('mapreduce-build')
  watch(duration_ms)
}

test('the clock plays a job to its end, and then requests no animation frames', async () => {
  await watchJob(3000)
  expect([opened().cursor > 0, isSettled(), countFrameRequests()]).toEqual([true, false, 1])
  watch(30_000)
  expect([isSettled(), countFrameRequests(), timeOnClock_us()]).toEqual([true, 0, opened().frame.now_us])
  toggleClock()
  expect([opened().cursor, timeOnClock_us(), countFrameRequests()]).toEqual([0, 0, 1])
})

function pause() {
  toggleClock()
  return toggleClock
}

function showHomePage() {
  showPageInMainView({ kind: 'home' })
  return () => showPageInMainView(undefined)
}

test.each([
  ['a pause', pause],
  ['an open menu', holdClock],
  ['another page', showHomePage],
])('%s stops the clock, which then continues from the same time', async (_, stop) => {
  await watchJob(3000)
  const resume = stop()
  const stopped_us = timeOnClock_us()
  expect(countFrameRequests()).toBe(0)
  resume()
  expect(timeOnClock_us()).toBe(stopped_us)
  watch(1000)
  expect(timeOnClock_us()).toBeGreaterThan(stopped_us)
})

test('a pause lasts through an action and through Undo', async () => {
  await watchJob(3000)
  toggleClock()
  const { cursor } = opened()
  await crash('w1')
  expect([opened().frame.status('w1'), countFrameRequests()]).toEqual(['crashed', 0])
  mainSession.getState().undo()
  expect([opened().cursor, opened().frame.status('w1'), countFrameRequests()]).toEqual([cursor, 'up', 0])
})

test('a pause ends with the run, so that the next action plays', async () => {
  await openBuilder('chord-build')
  toggleClock()
  jumpToStep(Number.POSITIVE_INFINITY)
  await crash(21)
  expect([isSettled(), countFrameRequests()]).toEqual([false, 1])
})

test('a step back leaves the clock, and an action or the end of the run returns to it', async () => {
  await watchJob(3000)
  jumpToStep(opened().cursor - 1)
  expect([isOnClock(), timeOnClock_us(), countFrameRequests()]).toEqual([false, undefined, 0])
  await crash('w1')
  expect([isOnClock(), countFrameRequests()]).toEqual([true, 1])
  jumpToStep(0)
  jumpToStep(opened().length)
  expect(isOnClock()).toBe(true)
})

test('stepping through a paused run shows the time of the step', async () => {
  await watchJob(3000)
  toggleClock()
  stepThroughRun()
  expect(clockReading.getState().reading).toBeUndefined()
})

test.each([
  ['Predict', () => mainView.setState({ revealsFuture: false }), () => mainView.setState({ revealsFuture: true })],
  ['Why?', () => openPanel('Why'), closePanel],
])('%s leaves the clock', async (_, start, end) => {
  await watchJob(3000)
  start()
  expect([isOnClock(), countFrameRequests()]).toEqual([false, 0])
  end()
  startClockAt(opened().cursor)
  expect([isOnClock(), countFrameRequests()]).toEqual([true, 1])
})

test('the clock lets go of a run that is closed or replaced by another lab’s', async () => {
  await watchJob(1000)
  leavePage()
  expect(countFrameRequests()).toBe(0)
  await watchJob(1000)
  await mainSession.getState().open((await loadBuiltInScenario('chord-build')).scenario, { builtIn: 'chord-build' })
  expect([useClock.getState().schedule, countFrameRequests()]).toEqual([undefined, 0])
})

test('a link to the middle of a run opens paused', async () => {
  await watchJob(3000)
  const { cursor } = opened()
  await reload()
  expect([opened().cursor, useClock.getState().isPaused, countFrameRequests()]).toEqual([cursor, true, 0])
})

test('with reduced motion, the clock stands still and the user moves it', async () => {
  setReducedMotion(true)
  await openBuilder('mapreduce-build')
  const cursors = [opened().cursor]
  while (!isSettled() && cursors.length < 100) {
    expect(countFrameRequests()).toBe(0)
    toggleClock()
    cursors.push(opened().cursor)
  }
  expect([isSettled(), new Set(cursors).size]).toEqual([true, cursors.length])
})

test('a changed setting repeats the work since the system last settled', async () => {
  await openBuilder('chord-build')
  watch()
  await crash(21)
  seekClock(Number.POSITIVE_INFINITY)
  editScenario('the delay', (old) => ({ ...old, network: { ...old.network, latency_ms: 25 } }))
  await waitForRecording()
  expect([opened().recording.step(opened().cursor + 1).kind, countFrameRequests()]).toEqual(['crash', 1])
})
