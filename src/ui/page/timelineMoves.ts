import type { PageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'

/**
 * Returns the callbacks for the navigation buttons and keys of a page's timeline, which runs from 0 to `length`. A
 * callback is undefined if there is nowhere to move.
 *
 * @param neighbors The positions that one step back and one step forward lead to.
 */
export function createPageNavigationHandlers(
  length: number,
  milestones: readonly number[],
  position: number,
  go: (position: number) => void,
  neighbors: readonly [back?: number, forward?: number] = [Math.max(0, position - 1), Math.min(length, position + 1)],
): PageNavigationHandlers {
  const to = (target: number | undefined) =>
    target === undefined || target === position ? undefined : () => go(target)
  return {
    forward: to(neighbors[1]),
    back: to(neighbors[0]),
    toStart: to(0),
    toEnd: to(length),
    nextMilestone: to(milestones.find((milestone) => milestone > position)),
    previousMilestone: to(milestones.findLast((milestone) => milestone < position)),
  }
}
