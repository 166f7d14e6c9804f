import { compareNumbers, distinctItems, maxOverItems } from '../../../engine/text/collections.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { assignRowsToOverlappingBars } from './overlappingBars.ts'

/** An operation that lasts from one step to another, drawn on the lane of the client that waits for it. */
export interface OperationTimeInterval {
  readonly id: number
  readonly lane: string
  readonly from: number
  /** Infinity if the operation has not finished. */
  readonly to: number
  /** The width of the label above the interval, in pixels. */
  readonly labelWidth: number
}

/** The position of an interval in the diagram. */
export interface OperationBarPosition {
  readonly id: number
  readonly x1: number
  readonly x2: number
  /** The left edge of the label: the start of the interval, or further left if the label would overflow the diagram. */
  readonly labelX: number
  /** The top of the interval's row, measured from the top of the diagram. */
  readonly y: number
}

/** A lane, with enough rows that its intervals and their labels do not overlap. */
interface IntervalLane {
  readonly name: string
  readonly y: number
  readonly rows: number
}

/** The layout of a history diagram, with one lane of intervals per client. */
export interface OperationIntervalLayout extends Size {
  readonly lanes: readonly IntervalLane[]
  readonly marks: ReadonlyMap<number, OperationBarPosition>
  /** Returns the x coordinate of a step. */
  x(step: number): number
  /**
   * Returns the position of a step in the sorted list of all interval starts and ends, counted from 0. A step between
   * two of them gets a fractional position, such as 1.5.
   */
  rankOf(step: number): number
  /** Returns the x coordinate for a position that `rankOf` has returned. */
  xOfRank(rank: number): number
}

/** The minimum distance between two endpoints, in pixels, so that their order is visible. */
const GAP = 14
/** The space before the first endpoint and after the last, in pixels. */
const MARGIN = 10

/** Returns how many intervals fit side by side into a width, ignoring their labels. */
export const countOperationBarsThatFit = (available: number) => Math.floor(((available - 2 * MARGIN) / GAP + 1) / 2)

/**
 * Lays out intervals along a horizontal axis of steps, with one lane for each of `names`. The axis is not to scale: it
 * keeps the order of starts and ends, but stretches so that each label fits above its interval. If that needs more than
 * the `available` width, overlapping labels move to extra rows instead.
 */
export function layOutOperationIntervals(
  intervals: readonly OperationTimeInterval[],
  names: readonly string[],
  { available, rowHeight }: { readonly available: number; readonly rowHeight: number },
): OperationIntervalLayout {
  const ends = distinctItems(intervals.flatMap(({ from, to }) => [from, to])).sort(compareNumbers)

  const beside = positionEndpoints(intervals, ends, available)
  const fits = (beside.at(-1) ?? 0) + MARGIN <= available
  const narrow = intervals.map((interval) => ({ ...interval, labelWidth: 0 }))
  const xs = fits ? beside : positionEndpoints(narrow, ends, available)
  const widest = maxOverItems(intervals, ({ labelWidth }) => labelWidth, 0)
  const width = Math.max(available, (xs.at(-1) ?? 0) + MARGIN, widest + 2 * MARGIN)
  const marks = new Map<number, OperationBarPosition>()
  const lanes: IntervalLane[] = []
  let y = 0
  for (const name of names) {
    const own = intervals
      .filter(({ lane }) => lane === name)
      .map(({ id, from, to, labelWidth }) => {
        const [x1, x2] = [xs[ends.indexOf(from)] as number, xs[ends.indexOf(to)] as number]
        const labelX = Math.min(x1, width - labelWidth)
        return { mark: { id, x1, x2, labelX }, from: labelX, to: Math.max(x2, labelX + labelWidth) }
      })
    const rows = assignRowsToOverlappingBars(own)
    for (const [i, { mark }] of own.entries()) marks.set(mark.id, { ...mark, y: y + (rows[i]?.row ?? 0) * rowHeight })
    const count = maxOverItems(rows, ({ row }) => row + 1, 1)
    lanes.push({ name, y, rows: count })
    y += count * rowHeight
  }
  const rankOf = (step: number) => rankAmong(ends, step)
  const xOfRank = (rank: number) => interpolate([0, ...xs, width], rank + 1)
  return { width, height: y, lanes, marks, rankOf, xOfRank, x: (step) => xOfRank(rankOf(step)) }
}

/** Returns the x coordinate of each endpoint, from left to right. */
function positionEndpoints(
  intervals: readonly OperationTimeInterval[],
  ends: readonly number[],
  available: number,
): number[] {
  const xs: number[] = []
  for (const step of ends) {
    const labelEnds = intervals
      .filter(({ to }) => to === step)
      .map(({ from, labelWidth }) => (xs[ends.indexOf(from)] ?? 0) + labelWidth)
    xs.push(Math.max((xs.at(-1) ?? MARGIN - GAP) + GAP, ...labelEnds))
  }
  const needed = (xs.at(-1) ?? 0) - MARGIN
  const usableWidth = available - 2 * MARGIN
  return needed <= 0 || needed >= usableWidth ? xs : xs.map((x) => MARGIN + ((x - MARGIN) * usableWidth) / needed)
}

/**
 * Returns the index of a step in the sorted list `ends`, or a fractional index if the step lies between two entries.
 * The result ranges from -1 (for step 0) to `ends.length` (after the last entry).
 */
function rankAmong(ends: readonly number[], step: number): number {
  const after = ends.findIndex((end) => end > step)
  if (after < 0) return ends.at(-1) === step ? ends.length - 1 : ends.length
  const [low, high] = [ends[after - 1] ?? 0, ends[after] as number]
  const share = Number.isFinite(high) ? (step - low) / (high - low || 1) : step === low ? 0 : 0.5
  return after - 1 + share
}

/** Interpolates linearly between the values of a list at a fractional index. */
function interpolate(values: readonly number[], rank: number): number {
  const low = clamp(Math.floor(rank), 0, values.length - 1)
  const from = values[low] as number
  const to = values[low + 1] ?? from
  return from + (to - from) * (rank - low)
}
