import { rowsOf } from './gantt.ts'

/** An operation that lasts from one step to another, drawn on the lane of the client that waits for it. */
export interface Interval {
  readonly id: number
  readonly lane: string
  readonly from: number
  /** Infinity if the operation has not finished. */
  readonly to: number
  /** The width of the label above the interval, in pixels. */
  readonly labelWidth: number
}

/** The position of an interval in the diagram. */
export interface IntervalMark {
  readonly id: number
  readonly x1: number
  readonly x2: number
  /** The left edge of the label: the start of the interval, or further left if the label would overflow the diagram. */
  readonly labelX: number
  /** The top of the interval's row, measured from the top of the diagram. */
  readonly y: number
}

/** A lane, with enough rows that its intervals and their labels do not overlap. */
export interface IntervalLane {
  readonly name: string
  readonly y: number
  readonly rows: number
}

/** The layout of a history diagram, with one lane of intervals per client. */
export interface IntervalLayout {
  readonly width: number
  readonly height: number
  readonly lanes: readonly IntervalLane[]
  readonly marks: ReadonlyMap<number, IntervalMark>
  /** Returns the x coordinate of a step. */
  x(step: number): number
  /**
   * Returns the rank of a step among all interval endpoints, counted from 0. Steps between endpoints get fractional
   * ranks.
   */
  rankOf(step: number): number
  /** Returns the x coordinate of a rank. */
  xOfRank(place: number): number
}

/** The minimum distance between two endpoints, in pixels, so that their order is visible. */
const GAP = 14
/** The space before the first endpoint and after the last, in pixels. */
const MARGIN = 10

/** Returns how many intervals fit side by side into a width, ignoring their labels. */
export const intervalsWithin = (available: number) => Math.floor(((available - 2 * MARGIN) / GAP + 1) / 2)

/**
 * Lays out intervals on an axis of steps. Only the order of the endpoints matters, so the axis is stretched to fit the
 * labels and to fill the `available` width. If the labels need more width than that, they are stacked in extra rows
 * instead. Lanes are in the order of `names`.
 */
export function layOutIntervals(
  intervals: readonly Interval[],
  names: readonly string[],
  { available, rowHeight }: { readonly available: number; readonly rowHeight: number },
): IntervalLayout {
  const ends = [...new Set(intervals.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const places = new Map(ends.map((step, place) => [step, place]))
  const placeAt = (step: number) => places.get(step) as number
  const beside = spread(intervals, ends, placeAt, available)
  const fits = (beside.at(-1) ?? 0) + MARGIN <= available
  const narrow = intervals.map((one) => ({ ...one, labelWidth: 0 }))
  const xs = fits ? beside : spread(narrow, ends, placeAt, available)
  const widest = Math.max(0, ...intervals.map(({ labelWidth }) => labelWidth))
  const width = Math.max(available, (xs.at(-1) ?? 0) + MARGIN, widest + 2 * MARGIN)
  const marks = new Map<number, IntervalMark>()
  const lanes: IntervalLane[] = []
  let y = 0
  for (const name of names) {
    const own = intervals
      .filter(({ lane }) => lane === name)
      .map(({ id, from, to, labelWidth }) => {
        const [x1, x2] = [xs[placeAt(from)] as number, xs[placeAt(to)] as number]
        const words = Math.min(x1, width - labelWidth)
        return { id, x1, x2, labelX: words, end: Math.max(x2, words + labelWidth) }
      })
    const rows = rowsOf(own.map(({ labelX, end }) => ({ from: labelX, to: end })))
    own.forEach(({ end: _end, ...mark }, i) => {
      marks.set(mark.id, { ...mark, y: y + (rows[i]?.row ?? 0) * rowHeight })
    })
    const count = Math.max(1, ...rows.map(({ row }) => row + 1))
    lanes.push({ name, y, rows: count })
    y += count * rowHeight
  }
  const placeOf = (step: number) => placeAmong(ends, step)
  const xOfPlace = (place: number) => between([0, ...xs, width], place + 1)
  return { width, height: y, lanes, marks, rankOf: placeOf, xOfRank: xOfPlace, x: (step) => xOfPlace(placeOf(step)) }
}

/** Returns the x coordinate of each endpoint, from left to right. */
function spread(
  intervals: readonly Interval[],
  ends: readonly number[],
  placeAt: (step: number) => number,
  available: number,
): number[] {
  const ending = new Map<number, Interval[]>()
  for (const one of intervals) {
    const others = ending.get(one.to)
    if (others === undefined) ending.set(one.to, [one])
    else others.push(one)
  }
  const xs: number[] = []
  for (const step of ends) {
    const least = (ending.get(step) ?? []).map(({ from, labelWidth }) => (xs[placeAt(from)] ?? 0) + labelWidth)
    xs.push(Math.max(xs.length === 0 ? MARGIN : (xs.at(-1) as number) + GAP, ...least))
  }
  const needed = (xs.at(-1) ?? 0) - MARGIN
  const room = available - 2 * MARGIN
  return needed <= 0 || needed >= room ? xs : xs.map((x) => MARGIN + ((x - MARGIN) * room) / needed)
}

/** Returns the fractional rank of a step among `ends`: from -1 (step 0) to `ends.length` (after the last endpoint). */
function placeAmong(ends: readonly number[], step: number): number {
  const after = ends.findIndex((end) => end > step)
  if (after < 0) return ends.at(-1) === step ? ends.length - 1 : ends.length
  const [low, high] = [after === 0 ? 0 : (ends[after - 1] as number), ends[after] as number]
  const share = Number.isFinite(high) ? (step - low) / (high - low || 1) : step === low ? 0 : 0.5
  return after - 1 + share
}

/** Interpolates linearly between the values of a list at a fractional index. */
function between(values: readonly number[], place: number): number {
  const low = Math.max(0, Math.min(values.length - 1, Math.floor(place)))
  const high = Math.min(values.length - 1, low + 1)
  const [from, to] = [values[low] as number, values[high] as number]
  return from + (to - from) * (place - low)
}
