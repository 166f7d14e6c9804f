/**
 * The phase of a step's animation: a message arrives (`landing`), the node's state changes (`changing`), and new
 * messages leave (`settingOut`). `rest` means no animation.
 */
export type StepAnimationPhase = 'rest' | 'landing' | 'changing' | 'settingOut'

/** The progress of a step's animation. It is updated on every animation frame, outside React. */
export interface StepAnimation {
  readonly phase: StepAnimationPhase
  /** 0..1 within the phase. */
  readonly progress: number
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

/** Animates one phase for `duration` milliseconds, then calls `after`. */
export function runAnimationPhase(
  phase: Exclude<StepAnimationPhase, 'rest'>,
  duration: number,
  after: () => void,
): void {
  const start = performance.now()
  publish({ phase, progress: 0 })
  let needsDuration = phase === 'changing'
  const tick = (now: number) => {
    const progress = Math.min(1, Math.max(0, (now - start) / duration))
    if (progress >= 1) return after()
    // React has rendered the step by the first frame, so the changed values now exist.
    if (needsDuration) setDurationOfValueChanges(duration)
    needsDuration = false
    publish({ phase, progress })
    frameRequest = requestAnimationFrame(tick)
  }
  frameRequest = requestAnimationFrame(tick)
}

/** Stops the animation and jumps to its final state. */
export function endStepAnimation(): void {
  cancelAnimationFrame(frameRequest)
  publish(REST)
}
