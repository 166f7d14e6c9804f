// Controls of "Build your own", and the card of a node's beliefs.
import { button, byRole, type Scope } from './common.ts'

export const build = {
  linkOnCard: (scope: Scope, topic: string) => scope.locator(`[data-build="${topic}"]`),
  instruction: (scope: Scope) => scope.locator('[data-instruction]'),
  clock: (scope: Scope, state: 'running' | 'paused' | 'waiting' | 'settled') =>
    scope.locator(`[data-clock="${state}"]`),
  shownTime: byRole('timer', 'Simulated time'),
  time: byRole('slider', 'Time'),
  pause: button('Pause'),
  next: button('Next'),
  runAgain: (scope: Scope) => button('Run again')(scope).first(),
  stepThrough: button('Step through it'),
  returnToClock: button('let the clock run'),
  reset: button('Reset'),
  gestureMarks: (scope: Scope) => scope.locator('[data-gesture]'),
  card: (scope: Scope) => scope.locator('[data-beliefs]'),
  wrongBeliefs: (scope: Scope) => scope.locator('[data-beliefs] [data-wrong]'),
  closeCard: button('Close the beliefs'),
  /** Clicks near a node's upper edge, because the middle of a worker may be one of its tasks. */
  async clickNode(scope: Scope, node: string | number) {
    const shape = scope.locator(`[data-figure] [data-node="${node}"]`).first()
    const { width = 0 } = (await shape.boundingBox()) ?? {}
    await shape.click({ position: { x: width / 2, y: 10 }, force: true })
  },
}
