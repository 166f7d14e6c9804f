import { range } from 'd3-array'
import { clamp } from '../../../scene/graphics/geometry.ts'

/** The largest N that a slider offers, unless the scenario has more nodes. */
export const MAX_REPLICAS_ON_SLIDER = 12

/** Returns the sizes 1 to n, or only `maxCount` of them centered on the chosen size. */
export function listQuorumSizesNearChosenSize(chosen: number, n: number, maxCount: number): number[] {
  const count = Math.min(n, maxCount)
  const first = clamp(chosen - Math.floor(maxCount / 2), 1, n - count + 1)
  return range(first, first + count)
}

/** Returns `count` sizes that are spread evenly from 1 to n. The chosen size replaces the nearest of them. */
export function listSpreadQuorumSizes(chosen: number, n: number, count: number): number[] {
  const step = (n - 1) / Math.max(1, count - 1)
  const nearest = n === 1 ? 0 : Math.round((chosen - 1) / step)
  return range(count).map((i) => (i === nearest ? chosen : Math.round(1 + i * step)))
}

/** Names the sizes that an edit changes, such as "W and R", for the Undo label. */
export const formatChangedQuorumParameters = (change: object): string =>
  Object.keys(change)
    .map((name) => name.toUpperCase())
    .join(' and ')
