import type { MessageId } from '../../engine/kernel/instruction.ts'

/**
 * The phase of a step's animation: a message arrives (`landing`), the node's state changes (`changing`), and new
 * messages leave (`settingOut`). `rest` means no animation.
 */
export type StepAnimationPhase = 'rest' | 'landing' | 'changing' | 'settingOut'

/** A phase with everything that is needed to draw it. */
export interface ScheduledMove {
  readonly phase: Exclude<StepAnimationPhase, 'rest'>
  /** The step that is on screen during the move. */
  readonly step: number
  /** The session's cursor during the move. It is after `step` if a key step shows its message in flight. */
  readonly cursor: number
  /** The step by which all `arriving` messages have arrived. */
  readonly reachedStep: number
  /** The messages that start at their senders. They are hidden in the phase `changing`. */
  readonly departing: ReadonlySet<MessageId>
  /** The messages that end at their receivers. */
  readonly arriving: ReadonlySet<MessageId>
  /** The duration at speed 1. */
  readonly duration_ms: number
}

/** The progress of a step's animation. It is updated on every animation frame, outside React. */
export interface StepAnimation {
  readonly phase: StepAnimationPhase
  /** 0..1 within the phase. */
  readonly progress: number
  readonly move?: ScheduledMove
}

const REST: StepAnimation = { phase: 'rest', progress: 1 }
let motion: StepAnimation = REST
const listeners = new Set<(motion: StepAnimation) => void>()

/** Calls `listener` on every animation frame and when the animation ends. Returns a function that unsubscribes. */
export function onStepAnimation(listener: (motion: StepAnimation) => void): () => void {
  listeners.add(listener)
  return () => {
    listeners.delete(listener)
  }
}

export function currentStepAnimation(): StepAnimation {
  return motion
}

/** Resolves as soon as nothing moves. */
export function whenAnimationEnds(): Promise<void> {
  return new Promise((resolve) => {
    if (motion === REST) return resolve()
    const stop = onStepAnimation(({ phase }) => {
      if (phase !== 'rest') return
      stop()
      resolve()
    })
  })
}

function publish(next: StepAnimation): void {
  // Expose the phase to CSS animations.
  if (next.phase !== motion.phase) document.documentElement.dataset.motion = next.phase
  motion = next
  for (const listener of listeners) listener(next)
}

/** A variable on the root element would be simpler, but each change would recompute the style of the whole page. */
function setDurationOfValueChanges(duration: number): void {
  for (const value of document.querySelectorAll<HTMLElement | SVGElement>('[data-value-is]'))
    value.style.animationDuration = `${duration}ms`
}

let frameRequest = 0

/** Plays the moves in order, and then calls `after`. */
export function playMoves(
  moves: readonly ScheduledMove[],
  speed: number,
  goTo: (cursor: number) => void,
  after: () => void,
): void {
  const [move, ...later] = moves
  if (move === undefined) return after()
  goTo(move.cursor)
  playMove(move, move.duration_ms / speed, () => playMoves(later, speed, goTo, after))
}

function playMove(move: ScheduledMove, duration: number, after: () => void): void {
  const { phase } = move
  let start = performance.now()
  // React renders the step in an earlier microtask. That time must not count, or the move would start with a jump.
  queueMicrotask(() => {
    start = performance.now()
  })
  publish({ phase, progress: 0, move })
  let needsDuration = phase === 'changing'
  const tick = (now: number) => {
    const progress = Math.min(1, Math.max(0, (now - start) / duration))
    // React has rendered the step by the first frame, so the changed values now exist.
    if (needsDuration) setDurationOfValueChanges(duration)
    needsDuration = false
    publish({ phase, progress, move })
    if (progress >= 1) after()
    else frameRequest = requestAnimationFrame(tick)
  }
  frameRequest = requestAnimationFrame(tick)
}

/** Stops the animation and jumps to its final state. */
export function endStepAnimation(): void {
  cancelAnimationFrame(frameRequest)
  publish(REST)
}
