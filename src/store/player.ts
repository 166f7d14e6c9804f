import { create } from 'zustand'
import { shownChanges } from '../scene/focus.ts'
import { arrivingMessage } from '../scene/messages.ts'
import { beatsOf, hasKeySteps } from './beats.ts'
import { isEmbedded } from './embedded.ts'
import { shownRun } from './inside.ts'
import { currentMotion, endMotion, runPhase } from './motion.ts'
import type { Opened } from './opened.ts'
import { useSession } from './session.ts'
import { firstStop, keyStops, nextStop, type Pace } from './stops.ts'
import { useView } from './view.ts'

/**
 * The durations of a step's three phases at speed 1: a message arrives, the node's state changes, and new messages
 * leave.
 */
const LANDING_ms = 350
const CHANGING_ms = 400
const SETTING_OUT_ms = 350
/** The pause after each step during playback, to give time to read the narration. */
const READING_ms = 700
/** The same pause on a key step, whose headline is longer. */
const KEY_STEP_READING_ms = 4000
export const SPEEDS = [0.5, 1, 2, 4] as const
/** The total duration and the maximum number of moves for the animation from one key step to the next. */
const BETWEEN_BEATS_ms = 1500
const MOVES_BETWEEN_BEATS = 12

interface Player {
  readonly playing: boolean
  readonly speed: number
  readonly steppingMode: Pace
  /** The key step that the current animation is moving to. */
  readonly targetKeyStep: number | undefined
  play: () => void
  pause: () => void
  toggle: () => void
  setSpeed: (speed: number) => void
  setSteppingMode: (pace: Pace) => void
  /** Animates to the next stop. If an animation is running, finishes it immediately first. */
  forward: () => void
  /** Jumps to the previous stop, without animation. */
  back: () => void
  /** Like `forward` and `back`, but in the stepping mode that is not selected. */
  forwardInOtherMode: () => void
  backInOtherMode: () => void
  /** Whether Key steps mode is on and the cursor is at or after the last key step. */
  isPastKeySteps: () => boolean
  /** Whether recording is still in progress and has not reached the next stop yet. */
  isWaitingForRecording: () => boolean
  /** Whether there is no earlier step to go back to in the current mode. */
  isAtStart: () => boolean
  /** Jumps to the first key step in Key steps mode, and otherwise to step 0. */
  toStart: () => void
  /** Pauses playback and jumps to a step, without animation. */
  seek: (cursor: number) => void
}

const reducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches
/** A hidden window gets no animation frames and would stall, but another window may still be controlling it. */
const isStill = () => reducedMotion() || document.hidden

let waiting: ReturnType<typeof setTimeout> | undefined

function stopMotion(): void {
  clearTimeout(waiting)
  if (usePlayer.getState().targetKeyStep !== undefined) usePlayer.setState({ targetKeyStep: undefined })
  endMotion()
}

/** Returns the stops to animate up to and including a key step. Skips some stops if there are too many. */
function stopsOnWay({ recording, cursor }: Opened, beat: number): number[] {
  const [from, to] = [recording.timelinePositionOf(cursor), recording.timelinePositionOf(beat)]
  const count = Math.max(1, Math.min(MOVES_BETWEEN_BEATS, Math.floor(to - from)))
  const stops = Array.from({ length: count - 1 }, (_, i) =>
    recording.stopAt(Math.floor(from + ((i + 1) * (to - from)) / count)),
  )
  return [...stops, beat]
}

/** The playback state and controls for the session's run. */
export const usePlayer = create<Player>()((set, get) => {
  const cursor = () => shownRun()?.cursor ?? 0
  /** Whether there is no later stop. */
  const atEnd = () => {
    const opened = shownRun()
    return opened === undefined || nextStop(opened) <= opened.cursor
  }

  function start(): number {
    const opened = shownRun()
    return opened === undefined ? 0 : firstStop(opened, get().steppingMode)
  }

  function commit(next: number): void {
    useSession.getState().goTo(next)
  }

  /** Animates the step from the cursor to the next stop. */
  function animateStep(): void {
    const opened = shownRun()
    if (opened === undefined || atEnd()) {
      set({ playing: false })
      return
    }
    const next = nextStop(opened)
    if (get().playing ? reducedMotion() : isStill()) {
      commit(next)
      return rest()
    }
    move(opened, next, get().speed, rest)
  }

  /** Animates one stop: the arriving message, then the state changes, then the departing messages. */
  function move(opened: Opened, next: number, speed: number, after: () => void): void {
    // A message that was sent in a skipped background event is not on screen yet.
    const arriving = next === opened.recording.stopAfter(opened.cursor) ? arrivingMessage(opened.frame) : null
    const lands = opened.frame.inFlight.some(({ id }) => id === arriving)
    const step = opened.recording.step(next)
    const setOut = () => (step?.sent.length ? runPhase('settingOut', SETTING_OUT_ms / speed, after) : after())
    const change = () => {
      commit(next)
      if (step && shownChanges(step, opened.recording).length > 0) runPhase('changing', CHANGING_ms / speed, setOut)
      else setOut()
    }
    if (lands) runPhase('landing', LANDING_ms / speed, change)
    else change()
  }

  /** Quickly animates the steps from the cursor to a key step. */
  function travel(opened: Opened, beat: number): void {
    if (isStill()) {
      commit(beat)
      return rest()
    }
    const stops = stopsOnWay(opened, beat)
    const each_ms = BETWEEN_BEATS_ms / stops.length
    set({ targetKeyStep: beat })
    const go = () => {
      const now = shownRun()
      const next = stops.shift()
      if (now === undefined || next === undefined) {
        stopMotion()
        return rest()
      }
      const begun = performance.now()
      move(now, next, ((LANDING_ms + CHANGING_ms + SETTING_OUT_ms) / each_ms) * get().speed, () => {
        endMotion()
        // Wait for the rest of the move's time, so that a step without any animation is also visible.
        waiting = setTimeout(go, stops.length === 0 ? 0 : begun + each_ms / get().speed - performance.now())
      })
    }
    go()
  }

  /** Cancels a forward move that is waiting for the recording. */
  let stopWaiting = () => {}

  /** Returns the key step before or after the cursor. Returns undefined if there is none, and in All messages mode. */
  function beatFrom(side: -1 | 1, pace: Pace): number | undefined {
    const opened = shownRun()
    if (opened === undefined || pace === 'events') return undefined
    const steps = keyStops(opened)
    return side > 0 ? steps.find((step) => step > opened.cursor) : steps.findLast((step) => step < opened.cursor)
  }

  function rest(): void {
    endMotion()
    if (!get().playing) return
    if (atEnd()) set({ playing: false })
    else {
      const reading_ms = nextKeyStepToPlay() === undefined ? READING_ms : KEY_STEP_READING_ms
      waiting = setTimeout(playOn, reading_ms / get().speed)
    }
  }

  const nextKeyStepToPlay = () => (isEmbedded ? undefined : beatFrom(1, get().steppingMode))

  function playOn(): void {
    const opened = shownRun()
    const beat = nextKeyStepToPlay()
    if (opened === undefined || beat === undefined) animateStep()
    else travel(opened, beat)
  }

  const otherPace = (): Pace => (get().steppingMode === 'beats' ? 'events' : 'beats')

  /** Finishes the current animation immediately. */
  function arrive(): void {
    const isLanding = currentMotion().phase === 'landing'
    const beat = get().targetKeyStep
    stopMotion()
    if (beat !== undefined) commit(beat)
    else if (isLanding) commit(shownRun()?.recording.stopAfter(cursor()) ?? cursor())
  }

  function forwardBy(pace: Pace): void {
    arrive()
    set({ playing: false })
    if (get().isWaitingForRecording()) return forwardSoon(pace)
    const opened = shownRun()
    const beat = beatFrom(1, pace)
    if (opened === undefined || beat === undefined) animateStep()
    else travel(opened, beat)
  }

  /** Moves forward as soon as the next step or key step has been recorded. */
  function forwardSoon(pace: Pace): void {
    stopWaiting()
    const asked = useSession.getState().opened?.tree
    stopWaiting = useSession.subscribe(({ opened }) => {
      if (opened?.tree === asked && get().isWaitingForRecording()) return
      stopWaiting()
      if (opened?.tree === asked) forwardBy(pace)
    })
  }

  function backBy(pace: Pace): void {
    const opened = shownRun()
    if (opened === undefined) return
    const stop = Math.max(firstStop(opened, pace), opened.recording.stopBefore(opened.cursor))
    get().seek(beatFrom(-1, pace) ?? stop)
  }

  return {
    playing: false,
    speed: 1,
    steppingMode: 'events',
    targetKeyStep: undefined,
    play() {
      arrive()
      const opened = shownRun()
      if (opened !== undefined && atEnd()) commit(firstStop(opened, get().steppingMode))
      set({ playing: true })
      playOn()
    },
    pause() {
      set({ playing: false })
      if (get().targetKeyStep !== undefined) arrive()
      clearTimeout(waiting)
    },
    toggle() {
      if (get().playing) get().pause()
      else get().play()
    },
    setSpeed(speed) {
      set({ speed })
    },
    setSteppingMode(pace) {
      set({ steppingMode: pace })
    },
    forward: () => forwardBy(get().steppingMode),
    back: () => backBy(get().steppingMode),
    forwardInOtherMode: () => forwardBy(otherPace()),
    backInOtherMode: () => backBy(otherPace()),
    isPastKeySteps() {
      const opened = shownRun()
      if (opened === undefined || get().steppingMode === 'events') return false
      const last = beatsOf(opened).at(-1)
      return !opened.isRecording && last !== undefined && last.step <= opened.cursor
    },
    isWaitingForRecording() {
      const opened = shownRun()
      if (opened?.isRecording !== true) return false
      const goesByBeats = get().steppingMode === 'beats' && hasKeySteps(opened)
      return goesByBeats ? beatFrom(1, 'beats') === undefined : atEnd()
    },
    isAtStart: () => cursor() <= start(),
    toStart: () => get().seek(start()),
    seek(wanted) {
      stopWaiting()
      stopMotion()
      set({ playing: false })
      commit(wanted)
    },
  }
})

// Stop playback when the layer changes, because the animation targets a stop of the previous layer.
useView.subscribe(({ lens }, before) => {
  if (lens === before.lens) return
  stopMotion()
  usePlayer.getState().pause()
})
