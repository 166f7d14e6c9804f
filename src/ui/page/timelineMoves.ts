import type { PageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'

/**
 * Returns the navigation callbacks, for buttons and keys, at a position on a page's timeline from 0 to `length`.
 *
 * @param neighbors the targets of one step back and one step forward.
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
