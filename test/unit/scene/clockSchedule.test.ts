import { expect, test } from 'vitest'
import { ClockSchedule } from '../../../src/scene/builder/clockSchedule.ts'

/** Returns the schedule of steps at the given times, at 2 simulated seconds per second. */
function scheduleOf(times_ms: number[], { messages = [], actionSteps = [], waits = [], routine = [] } = {}) {
  const steps = times_ms.map((ms, i) => ({
    index: i + 1,
    time_us: 1000 * ms,
    kind: waits.includes(i + 1) ? 'advance' : 'timer',
    isRoutine: routine.includes(i + 1),
  }))
  const recording = { steps, messages, length: steps.length, step: (i) => steps[i - 1], stopBefore: (i) => i - 1 }
  return new ClockSchedule(recording, { rate: 2, isFollowed: ({ isFollowed }) => isFollowed, actionSteps })
}

const listPositions = (schedule) =>
  schedule.recording.steps.map(({ index }) => Math.round(schedule.positionOfStep(index)))

test('a wait plays at the rate, and the time advances between its steps', () => {
  const schedule = scheduleOf([2000, 8000])
  expect(listPositions(schedule)).toEqual([1000, 4000])
  expect([0, 2500, 9999].map((ms) => schedule.momentAt(ms))).toEqual([
    { step: 0, time_us: 0 },
    { step: 1, time_us: 5e6 },
    { step: 2, time_us: 8e6 },
  ])
})

test('the clock slows down only for a followed message', () => {
  const messages = [true, false].map((isFollowed, i) => ({
    sentStep: i + 1,
    endStep: i + 2,
    sentAt_us: i * 1e4,
    isFollowed,
  }))
  expect(listPositions(scheduleOf([0, 10, 20], { messages }))).toEqual([0, 450, 455])
})

test('the clock can stop at each of several simultaneous steps', () => {
  const schedule = scheduleOf([0, 0, 5, 5])
  expect([0, 1, 2, 3, 4].map((step) => schedule.momentAt(schedule.positionOfStep(step)).step)).toEqual([0, 1, 2, 3, 4])
})

test('long work speeds up after 12 s, and each action starts at the full pace again', () => {
  const schedule = scheduleOf([20_000, 200_000, 202_000], { actionSteps: [2] })
  expect(listPositions(schedule)).toEqual([10_000, 22_000, 23_000])
})

test('a wait in which nothing happens is short', () => {
  expect(listPositions(scheduleOf([2000, 12_000], { waits: [2] }))).toEqual([1000, 1300])
})

test('the routine steps at the end of a run are short', () => {
  expect(listPositions(scheduleOf([2000, 12_000], { routine: [2] }))).toEqual([1000, 2500])
})
