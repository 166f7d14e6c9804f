// "Build your own" is recorded ahead, like every run. The clock only moves the cursor, and an action replaces the future.
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import { type ClockMoment, ClockSchedule } from '../../scene/builder/clockSchedule.ts'
import { useDragStore } from '../dragStore.ts'
import { isAppCopyIframe } from '../embedded.ts'
import { useCurrentPanel } from '../panel.ts'
import { isRoutineMessage } from '../player/mainMoves.ts'
import { stopPlayback, switchSteppingMode, usePlayer } from '../player/player.ts'
import { builtRunOf } from '../session/builtRunOf.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { isOwnSystem } from '../session/ownSystem.ts'
import { getRunOfMainSession, mainSession, type SessionState } from '../session/session.ts'
import { isRunPageOpen, mainView } from '../view.ts'
import { clockReading, isOnClock, NO_READINGS, useClock } from './clockState.ts'

/** A new cursor renders the figure, which would take all frames of a slow device if it happened at every step. */
const MIN_CURSOR_INTERVAL_ms = 220
const COARSE_INTERVAL_ms = 140
/** A hidden tab or a long task must not make the clock skip ahead. */
const MAX_FRAME_ms = 100

let position_ms = 0
let frameRequest: number | undefined
let isMovingCursor = false
let lastCursorMove_ms = 0
let lastCoarseReading_ms = 0

function createSchedule(rules: BuilderRules, opened: LoadedRun): ClockSchedule {
  const { scenario, recording, gestures } = builtRunOf(opened)
  return new ClockSchedule(recording, {
    rate: rules.findRate(scenario),
    messagePlayback_ms: rules.messagePlayback_ms,
    isFollowed: (message) => rules.isFollowed?.(message, recording) ?? !isRoutineMessage(message, recording),
    watchedWaits: rules.listWatchedWaits?.(recording),
    actionSteps: gestures.map(({ step }) => step),
  })
}

function moveCursor(step: number): void {
  isMovingCursor = true
  mainSession.getState().goTo(step)
  isMovingCursor = false
}

/** Until the cursor follows, the reading stays before the first step that would change the figure. */
function publishReading(updatesCoarseReading = true): void {
  const [{ schedule }, opened] = [useClock.getState(), getRunOfMainSession()]
  if (!schedule || !opened || !isOnClock()) return clockReading.setState(NO_READINGS)
  const moment = schedule.momentAt(position_ms)
  const nextStop = opened.recording.stopAfter(opened.cursor)
  const step = nextStop > opened.cursor ? Math.min(moment.step, nextStop - 1) : moment.step
  const reading = { ...moment, step, schedule, position_ms }
  clockReading.setState(updatesCoarseReading ? { reading, coarseReading: reading } : { reading })
}

function tick(now_ms: number, last_ms: number): void {
  const [{ schedule }, opened] = [useClock.getState(), getRunOfMainSession()]
  if (!schedule || !opened) return
  const elapsed_ms = Math.min(Math.max(0, now_ms - last_ms), MAX_FRAME_ms)
  position_ms = Math.min(schedule.end_ms, position_ms + elapsed_ms * usePlayer.getState().speed)
  frameRequest = requestAnimationFrame((next_ms) => tick(next_ms, now_ms))
  const { step } = schedule.momentAt(position_ms)
  const hasNews = opened.recording.stopBefore(step + 1) > opened.cursor
  if (step === opened.length || (hasNews && now_ms - lastCursorMove_ms >= MIN_CURSOR_INTERVAL_ms)) {
    lastCursorMove_ms = now_ms
    moveCursor(step)
  }
  const isCoarseDue = lastCursorMove_ms === now_ms || now_ms - lastCoarseReading_ms >= COARSE_INTERVAL_ms
  if (isCoarseDue) lastCoarseReading_ms = now_ms
  publishReading(isCoarseDue)
}

/** Returns the last step that the screen shows, with the clock's time, but at most the time of the next step. */
export function getMomentOnClock(): ClockMoment | undefined {
  const { reading } = clockReading.getState()
  if (reading === undefined) return undefined
  const { step, time_us, schedule } = reading
  const isBehind = schedule.momentAt(position_ms).step > step
  return { step, time_us: isBehind ? schedule.momentAt(schedule.positionOfStep(step + 1)).time_us : time_us }
}

export const prefersSteps = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches

/** Starts or stops the animation frames, so that a settled or paused page does no work. */
function updateMotion(): void {
  const { isPaused, holds, isRunning: wasRunning, schedule } = useClock.getState()
  const opened = getRunOfMainSession()
  const isRecorded = opened?.isRecording === false
  // A pause that outlasted the run would keep the next action from playing.
  if (isPaused && isRecorded && opened.cursor === opened.length) return useClock.setState({ isPaused: false })
  const isChoosing = holds > 0 || useDragStore.getState().item || mainView.getState().narrationOverride
  // The speaker view's copy of the page follows the steps of the presentation.
  const mayRun = isOnClock() && !isPaused && !isChoosing && isRunPageOpen() && !isAppCopyIframe
  const isRunning = mayRun && isRecorded && opened.cursor < opened.length && !prefersSteps()
  if (isRunning === wasRunning) return
  if (frameRequest !== undefined) cancelAnimationFrame(frameRequest)
  frameRequest = isRunning ? requestAnimationFrame((now_ms) => tick(now_ms, now_ms)) : undefined
  // The user is choosing from what is on screen, so the clock goes back to it.
  const step = Math.max(clockReading.getState().reading?.step ?? Infinity, opened?.cursor ?? 0)
  if (!isRunning && schedule && schedule.momentAt(position_ms).step > step) position_ms = schedule.positionOfStep(step)
  useClock.setState({ isRunning })
  publishReading()
}

function followRun(rules: BuilderRules, opened: LoadedRun | undefined, old?: LoadedRun): void {
  const isSameRun =
    opened?.recording === old?.recording && opened?.isRecording === old?.isRecording && opened?.length === old?.length
  if (isMovingCursor || (isSameRun && opened?.cursor === old?.cursor)) return updateMotion()
  const schedule = isSameRun ? useClock.getState().schedule : opened && createSchedule(rules, opened)
  position_ms = schedule?.positionOfStep(opened?.cursor ?? 0) ?? 0
  clockReading.setState(NO_READINGS)
  // A changed run plays on the clock. A cursor that anything else has moved means that the user is stepping.
  const isStepping =
    opened !== undefined && (isSameRun && !opened.isRecording ? isUserStepping(true) : isStudyingStep())
  useClock.setState({ schedule, isStepping })
  if (old && opened && opened.recording !== old.recording) switchSteppingMode('events')
  publishReading()
}

/** Predict and panels such as "Why?" are about a single step. */
const isStudyingStep = (): boolean => !mainView.getState().revealsFuture || useCurrentPanel.getState().id !== undefined

function isUserStepping(hasLeftClock: boolean): boolean {
  const [{ targetStep, playing }, opened] = [usePlayer.getState(), getRunOfMainSession()]
  const isInside = opened !== undefined && opened.cursor < opened.length
  return targetStep !== undefined || playing || isStudyingStep() || (hasLeftClock && isInside)
}

function followStepping(): void {
  const { schedule, isStepping: wasStepping } = useClock.getState()
  const isStepping = schedule !== undefined && isUserStepping(wasStepping)
  if (isStepping === wasStepping) return
  useClock.setState({ isStepping })
  if (!isStepping) switchSteppingMode('events')
}

/** Lets the clock run the open system, until the returned function is called. */
export function attachClock(rules: BuilderRules): () => void {
  const lab = getRunOfMainSession()?.scenario.lab
  // The session opens another lab's run before the page lets go of the clock.
  const runOf = ({ opened }: SessionState) => (opened?.scenario.lab === lab && isOwnSystem(opened) ? opened : undefined)
  const { isStepping } = useClock.getState()
  followRun(rules, runOf(mainSession.getState()))
  useClock.setState({ rules, isStepping: isUserStepping(isStepping) })
  const subscriptions = [
    mainSession.subscribe((_, before) => followRun(rules, runOf(mainSession.getState()), runOf(before))),
    useClock.subscribe((clock, before) => clock.isStepping !== before.isStepping && publishReading()),
    ...[usePlayer, useCurrentPanel, mainView].map((store) => store.subscribe(followStepping)),
    ...[useClock, useDragStore, mainView].map((store) => store.subscribe(updateMotion)),
  ]
  publishReading()
  updateMotion()
  return () => {
    useClock.setState({ schedule: undefined, rules: undefined })
    publishReading()
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}

/** Shows a position of the schedule. */
export function seekClock(wanted_ms: number): void {
  const { schedule } = useClock.getState()
  if (schedule === undefined) return
  position_ms = Math.min(Math.max(0, wanted_ms), schedule.end_ms)
  clockReading.setState(NO_READINGS)
  moveCursor(schedule.momentAt(position_ms).step)
  publishReading()
}

/** Shows a step on the clock, which runs from there unless it is paused. */
export function startClockAt(step: number, isPaused = false): void {
  stopPlayback()
  switchSteppingMode('events')
  moveCursor(step)
  useClock.setState({ isStepping: isStudyingStep(), isPaused })
  seekClock(useClock.getState().schedule?.positionOfStep(step) ?? 0)
}
