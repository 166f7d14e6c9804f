import type { Address } from '../../engine/kernel/role.ts'
import { clamp } from '../graphics/geometry.ts'
import {
  type GanttTaskBar,
  getDistanceBetweenLanes,
  laneYPositions,
  type VerticalRangeOfLanes,
} from './spaceTimeLayout.ts'
import type { StepAxis } from './stepAxis.ts'

/** A task bar with its position in the timeline's Gantt chart. */
export interface GanttBarShape extends GanttTaskBar {
  readonly x1: number
  readonly x2: number
  readonly y: number
  readonly height: number
}

/** The space between the bars of adjacent lanes, in pixels. */
const LANE_GAP = 3.5
const MAX_BAR_HEIGHT = 16
/** Every bar is at least this many pixels wide, so that even the shortest task is visible. */
const MIN_BAR_WIDTH = 3

/**
 * Lays out the bars that fall within the axis window on the visible lanes. Overlapping bars share the height of their
 * lane; any other bar uses the full height.
 */
export function layOutGanttBars(
  bars: readonly GanttTaskBar[],
  addresses: readonly Address[],
  axis: StepAxis,
  band: VerticalRangeOfLanes,
  recorded: number,
): GanttBarShape[] {
  const heights = laneYPositions(addresses.length, band)
  const laneHeight = clamp(getDistanceBetweenLanes(heights, Infinity) - LANE_GAP, 4, MAX_BAR_HEIGHT)
  return addresses.flatMap((address, i) => {
    const laneBars = bars.filter((bar) => bar.address === address)
    const rows = assignRowsToOverlappingBars(laneBars)
    const top = (heights[i] as number) - laneHeight / 2
    return laneBars.flatMap((bar, j): GanttBarShape[] => {
      const to = Math.min(bar.to, recorded)
      if (bar.from > axis.last || to < axis.first) return []
      const x1 = Math.max(0, axis.x(Math.max(bar.from, axis.first)))
      const x2 = Math.min(axis.width, axis.x(Math.min(to, axis.last)))
      const { row, count } = rows[j] as GanttBarRowAssignment
      const height = laneHeight / count
      const y = top + row * height
      return [{ ...bar, x1, x2: Math.max(x1 + MIN_BAR_WIDTH, x2), y, height: count > 1 ? height - 1 : height }]
    })
  })
}

/** The vertical slot of a bar within its lane: row number `row` out of `count` rows. */
export interface GanttBarRowAssignment {
  readonly row: number
  count: number
}

/**
 * Assigns each bar the first row that is free when the bar begins. `count` is the number of rows that its group of
 * overlapping bars needs.
 */
export function assignRowsToOverlappingBars(
  bars: readonly Pick<GanttTaskBar, 'from' | 'to'>[],
): GanttBarRowAssignment[] {
  const rows: GanttBarRowAssignment[] = []
  const byStart = [...bars.entries()].sort(([, a], [, b]) => a.from - b.from)
  // The current group of overlapping bars, and the point at which each row becomes free again.
  let group: GanttBarRowAssignment[] = []
  let freeFrom: number[] = []
  for (const [i, bar] of byStart) {
    if (freeFrom.every((free) => free <= bar.from)) {
      group = []
      freeFrom = []
    }
    const found = freeFrom.findIndex((free) => free <= bar.from)
    const row = { row: found < 0 ? freeFrom.length : found, count: 1 }
    freeFrom[row.row] = bar.to
    group.push(row)
    for (const other of group) other.count = freeFrom.length
    rows[i] = row
  }
  return rows
}
