import { clamp } from '../graphics/geometry.ts'

/** The range of steps that an axis shows, including both ends. Step 0 is the start. */
export interface VisibleStepRange {
  readonly first: number
  readonly last: number
}

/** With more steps on one axis, the steps would be too close together to distinguish. */
export const MAX_VISIBLE_STEPS = 120
/** The visible range of steps (the window) moves when the cursor is fewer than this many steps from one of its ends. */
const MARGIN = 8
/**
 * After the visible range moves, it still shows this many steps behind the cursor. The rest of the range lies in the
 * direction of stepping.
 */
const LEAD = 20

/**
 * Returns the range of steps to show, which always contains the cursor. The range stays fixed until the cursor comes
 * close to one of its ends, and then jumps. Continuous scrolling would move the whole diagram at every step.
 *
 * @param previous the range shown so far. The same object is returned if it is still suitable.
 */
export function visibleStepRangeForCursor(
  previous: VisibleStepRange | undefined,
  cursor: number,
  length: number,
): VisibleStepRange {
  if (previous !== undefined && canKeepWindow(previous, cursor, length) && length > MAX_VISIBLE_STEPS) return previous
  const first = clamp(firstOfPage(previous, cursor), 0, length - MAX_VISIBLE_STEPS)
  const last = Math.min(length, first + MAX_VISIBLE_STEPS)
  return previous?.first === first && previous.last === last ? previous : { first, last }
}

function canKeepWindow({ first, last }: VisibleStepRange, cursor: number, length: number): boolean {
  if (last - first !== MAX_VISIBLE_STEPS || last > length) return false
  const low = first === 0 ? 0 : first + MARGIN
  const high = last === length ? last : last - MARGIN
  return cursor >= low && cursor <= high
}

/**
 * Returns the first step of a new window. The window extends mostly in the direction of stepping, or is centered on the
 * cursor after a long jump.
 */
function firstOfPage(previous: VisibleStepRange | undefined, cursor: number): number {
  if (previous === undefined || cursor > previous.last + MARGIN || cursor < previous.first - MARGIN) {
    return cursor - MAX_VISIBLE_STEPS / 2
  }
  return cursor > (previous.first + previous.last) / 2 ? cursor - LEAD : cursor - MAX_VISIBLE_STEPS + LEAD
}

/**
 * Maps steps to positions on the timeline. A step that the → key visits (a "stop") has an integer position. Skipped
 * steps, such as regular heartbeats, have fractional positions between the stops. `Recording` implements this
 * interface.
 */
export interface StepToTimelinePositionMapping {
  timelinePositionOf(step: number): number
  /** Returns the step at the integer position `number`. */
  stopAt(number: number): number
}

/** Maps steps to pixels. The axis counts steps instead of time, so that simultaneous steps do not overlap. */
export interface StepAxis extends VisibleStepRange {
  readonly width: number
  /** Pixels between two key steps, if the axis spaces them evenly. */
  readonly keyStepInterval?: number
  readonly x: (step: number) => number
  /** Returns the visible step nearest to `x`. Only steps that the → key visits are considered. */
  readonly stepAt: (x: number) => number
}

/** The default mapping, which skips no steps: the position of a step is its number. */
const EVERY_STEP: StepToTimelinePositionMapping = { timelinePositionOf: (step) => step, stopAt: (number) => number }

/** Creates an axis that spreads a range of steps over `width` pixels. */
export function createStepAxis(
  { first, last }: VisibleStepRange,
  width: number,
  positions: StepToTimelinePositionMapping = EVERY_STEP,
  /**
   * The timeline position of step `last`. It can change while the run is being recorded, so a caller that memoizes the
   * axis passes it explicitly and lists it as a dependency.
   */
  lastPosition = positions.timelinePositionOf(last),
): StepAxis {
  const start = positions.timelinePositionOf(first)
  const end = Math.max(start + 1, lastPosition)
  const spacing = width / (end - start)
  const x = (step: number) => (positions.timelinePositionOf(step) - start) * spacing
  return {
    first,
    last,
    width,
    x,
    stepAt: (at) => clamp(positions.stopAt(Math.max(0, Math.round(start + at / spacing))), first, last),
  }
}

/**
 * Binary search: returns the first index below `count` that satisfies the predicate, or `count` if none does. The
 * predicate must also be true for all later indices.
 */
export function binarySearchFirstIndex(count: number, predicate: (index: number) => boolean): number {
  let low = 0
  let high = count
  while (low < high) {
    const middle = (low + high) >>> 1
    if (predicate(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/**
 * Returns the items with a key from `first` to `last`, inclusive. Uses binary search, so the list must be sorted by
 * key.
 */
export function sliceSortedListByKeyRange<I>(
  items: readonly I[],
  first: number,
  last: number,
  keyOf: (item: I) => number,
): readonly I[] {
  const firstAtLeast = (key: number) => binarySearchFirstIndex(items.length, (i) => keyOf(items[i] as I) >= key)
  return items.slice(firstAtLeast(first), firstAtLeast(last + 1))
}
