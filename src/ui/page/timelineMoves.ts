import type { PageStepHandlers } from '../../store/player/pageStepHandlers.ts'

/** Returns the navigation callbacks, for buttons and keys, at a position on a timeline that several runs share. */
export function createTimelineMoves(
  length: number,
  milestones: readonly number[],
  position: number,
  go: (position: number) => void,
): PageStepHandlers {
  const to = (target: number | undefined) =>
    target === undefined || target === position ? undefined : () => go(target)
  return {
    forward: to(Math.min(length, position + 1)),
    back: to(Math.max(0, position - 1)),
    toStart: to(0),
    toEnd: to(length),
    nextMilestone: to(milestones.find((milestone) => milestone > position)),
    previousMilestone: to(milestones.findLast((milestone) => milestone < position)),
  }
}
