import { create } from 'zustand'
import { getVisibleRun } from '../activeLayer.ts'
import { isEmbeddedWithAllMessages, isEmbeddedWithKeySteps } from '../embedded.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../session/session.ts'
import { hasKeySteps, keyStepsOfRun } from './keySteps.ts'
import { currentStepAnimation, endStepAnimation, playMoves, type ScheduledMove } from './stepAnimation.ts'
import {
  findAdjacentKeyStep,
  findDrawnStep,
  findPreviousStop,
  planMovesToKeyStep,
  planMovesToStep,
} from './stepPlan.ts'
import { getEarliestStepToRewindTo, getNextStepForPlayback, type SteppingMode } from './stops.ts'

/** The pause after each step during playback, to give time to read the narration. */
const READING_ms = 700
/** The pause after a key step during playback. It is longer, because a key step's headline takes longer to read. */
const KEY_STEP_READING_ms = 4000
export const PLAYBACK_SPEEDS = [0.5, 1, 2, 4] as const

export interface AnimationTarget {
  /** The step that the current animation is moving to, in either stepping mode. */
  readonly targetStep: number | undefined
  /** The same step, if the animation shows only the main moves on the way to a key step. */
  readonly targetKeyStep: number | undefined
}

const NO_TARGET: AnimationTarget = { targetStep: undefined, targetKeyStep: undefined }

interface Player extends AnimationTarget {
  /** The step that was on screen before the animation to a key step. A replay ends at the same step. */
  readonly startOfAnimation: number
  readonly playing: boolean
  readonly speed: number
  readonly steppingMode: SteppingMode
  play: () => void
  /** Like `play`, but stays at the end of the run instead of starting over. */
  resume: () => void
  pause: () => void
  toggle: () => void
  setSpeed: (speed: number) => void
  setSteppingMode: (mode: SteppingMode) => void
  /**
   * Animates to the next step or key step, depending on the stepping mode. A running animation is finished immediately
   * first.
   */
  forward: () => void
  /** Animates a later step as if it were the next one. */
  stepTo: (step: number) => void
  /** Quickly animates to a later step, by default from the cursor. */
  animateTo: (step: number, from?: number) => void
  /** Jumps to the previous step or key step, without animation. */
  back: () => void
  /** Moves forward by one key step in All messages mode, and by one ordinary step in Key steps mode. */
  forwardInOtherMode: () => void
  /** Moves back by one key step in All messages mode, and by one ordinary step in Key steps mode. */
  backInOtherMode: () => void
  /** Whether Key steps mode is on and the cursor is at or after the last key step. */
  isPastKeySteps: () => boolean
  /** Whether the user cannot move forward yet, because the next step or key step is still being recorded. */
  isWaitingForRecording: () => boolean
  /** Whether there is no earlier step to go back to in the current mode. */
  isAtStart: () => boolean
  /** Jumps to the first key step in Key steps mode, and otherwise to step 0. */
  toStart: () => void
  /** Pauses playback and jumps to a step, without animation. */
  seek: (cursor: number) => void
}

const reducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches
/**
 * A hidden window skips animations, because it gets no animation frames and an animation would never finish. Such a
 * window can still step through a run, when the speaker controls it from a second window.
 */
const shouldSkipAnimation = () => reducedMotion() || document.hidden

let pauseTimer: ReturnType<typeof setTimeout> | undefined

function stopMotion(): void {
  clearTimeout(pauseTimer)
  if (usePlayer.getState().targetStep !== undefined) usePlayer.setState(NO_TARGET)
  endStepAnimation()
}

/** Returns the step that the figure draws at `step`, in the current stepping mode. */
export const drawnStepAt = (opened: LoadedRun, step: number): number =>
  findDrawnStep(opened, step, usePlayer.getState().steppingMode)

const formatMoves = (moves: readonly ScheduledMove[]): string =>
  moves.map(({ step, phase, duration_ms }) => `${step} ${phase} ${duration_ms}`).join()

/** The playback state and controls for the session's run. */
export const usePlayer = create<Player>()((set, get) => {
  const cursor = () => getVisibleRun()?.cursor ?? 0
  /** Whether there is no later step to move to. */
  const atEnd = () => {
    const opened = getVisibleRun()
    return opened === undefined || getNextStepForPlayback(opened) <= opened.cursor
  }

  function start(): number {
    const opened = getVisibleRun()
    return opened === undefined ? 0 : getEarliestStepToRewindTo(opened, get().steppingMode)
  }

  const commit = (next: number): void => mainSession.getState().goTo(next)

  /** Animates the move from the cursor to the next step. Background events, such as regular heartbeats, are skipped. */
  function animateStep(step?: number): void {
    const opened = getVisibleRun()
    if (opened === undefined || atEnd()) return set({ playing: false })
    const next = step ?? getNextStepForPlayback(opened)
    if (get().playing ? reducedMotion() : shouldSkipAnimation()) return arriveAt(next)
    set({ targetStep: next })
    playMovesTo(next, planMovesToStep(opened, next))
  }

  function playMovesTo(step: number, moves: readonly ScheduledMove[]): void {
    playMoves(moves, get().speed, commit, () => arriveAt(step))
  }

  /** Animates the main moves from the cursor to a key step. */
  function animateToKeyStep(opened: LoadedRun, keyStep: number, startOfAnimation = opened.cursor): void {
    if (shouldSkipAnimation()) return arriveAt(keyStep)
    const plan = () => planMovesToKeyStep(opened, keyStep, get().steppingMode)
    const play = (moves: readonly ScheduledMove[]) => {
      set({ targetStep: keyStep, targetKeyStep: keyStep, startOfAnimation })
      playMovesTo(keyStep, moves)
    }
    const moves = plan()
    play(moves)
    // The key step may switch to another figure, such as a chart. React renders that figure before this microtask runs.
    const { move } = currentStepAnimation()
    queueMicrotask(() => {
      if (move === undefined || move !== currentStepAnimation().move) return
      const movesOfNewFigure = plan()
      if (formatMoves(moves) === formatMoves(movesOfNewFigure)) return
      endStepAnimation()
      play(movesOfNewFigure)
    })
  }

  /** The forward moves that are waiting for the recording, in the order of the key presses. */
  let waitingMoves: SteppingMode[] = []
  let stopWatchingRecording = () => {}

  function takeWaitingMoves(): SteppingMode[] {
    const moves = waitingMoves
    waitingMoves = []
    stopWatchingRecording()
    return moves
  }

  function nextKeyStep(mode: SteppingMode): number | undefined {
    const opened = getVisibleRun()
    return opened && findAdjacentKeyStep(opened, 1, mode)
  }

  function arriveAt(step: number): void {
    commit(step)
    stopMotion()
    if (!get().playing) return
    if (atEnd()) set({ playing: false })
    else {
      const reading_ms = nextKeyStepToPlay() === undefined ? READING_ms : KEY_STEP_READING_ms
      pauseTimer = setTimeout(playNext, reading_ms / get().speed)
    }
  }

  const nextKeyStepToPlay = () => (isEmbeddedWithAllMessages ? undefined : nextKeyStep(get().steppingMode))

  /** Animates to a key step, or to the next step if `keyStep` is undefined. */
  function animateForward(keyStep: number | undefined): void {
    const opened = getVisibleRun()
    if (opened === undefined || keyStep === undefined) animateStep()
    else animateToKeyStep(opened, keyStep)
  }

  const playNext = () => animateForward(nextKeyStepToPlay())

  const otherMode = (): SteppingMode => (get().steppingMode === 'keySteps' ? 'events' : 'keySteps')

  /** Finishes the current animation immediately. */
  function finishAnimation(): void {
    const step = get().targetStep
    stopMotion()
    if (step !== undefined) commit(step)
  }

  function forwardBy(mode: SteppingMode): void {
    finishAnimation()
    set({ playing: false })
    if (get().isWaitingForRecording()) return forwardWhenRecorded(mode)
    animateForward(nextKeyStep(mode))
  }

  /** Moves forward as soon as the next step or key step has been recorded. */
  function forwardWhenRecorded(mode: SteppingMode): void {
    waitingMoves = [...takeWaitingMoves(), mode]
    const requestedTree = getRunOfMainSession()?.tree
    stopWatchingRecording = mainSession.subscribe(({ opened }) => {
      if (opened?.tree === requestedTree && get().isWaitingForRecording()) return
      const moves = takeWaitingMoves()
      if (opened?.tree === requestedTree) for (const move of moves) forwardBy(move)
    })
  }

  function backBy(mode: SteppingMode): void {
    const opened = getVisibleRun()
    if (opened === undefined) return
    // The cursor may not have left the previous key step yet.
    if (mode === 'keySteps' && get().targetKeyStep !== undefined) return get().seek(get().startOfAnimation)
    get().seek(findPreviousStop(opened, mode))
  }

  return {
    playing: false,
    speed: 1,
    steppingMode: isEmbeddedWithKeySteps ? 'keySteps' : 'events',
    ...NO_TARGET,
    startOfAnimation: 0,
    play() {
      finishAnimation()
      if (atEnd()) commit(start())
      get().resume()
    },
    resume() {
      finishAnimation()
      set({ playing: true })
      playNext()
    },
    pause() {
      set({ playing: false })
      if (get().targetKeyStep !== undefined) finishAnimation()
      clearTimeout(pauseTimer)
    },
    toggle() {
      if (get().playing) get().pause()
      else get().play()
    },
    setSpeed: (speed) => set({ speed }),
    setSteppingMode: (steppingMode) => set({ steppingMode }),
    forward: () => forwardBy(get().steppingMode),
    stepTo(step) {
      finishAnimation()
      set({ playing: false })
      animateStep(step)
    },
    animateTo(step, from = cursor()) {
      if (from >= step) return
      const startOfAnimation = cursor()
      stopMotion()
      // With a target, a lecture does not take the step at which the animation starts for its current screen.
      if (!shouldSkipAnimation()) set({ playing: false, targetStep: step, targetKeyStep: step, startOfAnimation })
      commit(shouldSkipAnimation() ? step : from)
      const opened = getVisibleRun()
      if (opened && opened.cursor < step) animateToKeyStep(opened, step, startOfAnimation)
    },
    back: () => backBy(get().steppingMode),
    forwardInOtherMode: () => forwardBy(otherMode()),
    backInOtherMode: () => backBy(otherMode()),
    isPastKeySteps() {
      const opened = getVisibleRun()
      if (opened === undefined || get().steppingMode === 'events') return false
      const last = keyStepsOfRun(opened).at(-1)
      return !opened.isRecording && last !== undefined && last.step <= opened.cursor
    },
    isWaitingForRecording() {
      const opened = getVisibleRun()
      if (opened?.isRecording !== true) return false
      const usesKeySteps = get().steppingMode === 'keySteps' && hasKeySteps(opened)
      return usesKeySteps ? nextKeyStep('keySteps') === undefined : atEnd()
    },
    isAtStart: () => (get().targetKeyStep ?? cursor()) <= start(),
    toStart: () => get().seek(start()),
    seek(wanted) {
      takeWaitingMoves()
      stopMotion()
      set({ playing: false })
      commit(wanted)
    },
  }
})

/** Pauses playback and abandons the current animation without finishing its step. */
export function abortPlayback(): void {
  stopMotion()
  pausePlayback()
}

/** Stops playback and all animations at the current step, so that the run can be changed or replaced. */
export function stopPlayback(): void {
  jumpToStep(getRunOfMainSession()?.cursor ?? 0)
}

/** Pauses playback and shows a step of the main run, without animation. */
export const jumpToStep = (step: number): void => usePlayer.getState().seek(step)

export const useSteppingMode = (): SteppingMode => usePlayer((player) => player.steppingMode)

export const useIsSteppingByKeySteps = () => usePlayer((player) => player.steppingMode === 'keySteps')

export const isSteppingByKeySteps = (): boolean => usePlayer.getState().steppingMode === 'keySteps'

export const pausePlayback = () => usePlayer.getState().pause()

export const switchSteppingMode = (mode: SteppingMode): void => usePlayer.getState().setSteppingMode(mode)
