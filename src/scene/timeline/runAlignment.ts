import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep } from '../../engine/record/step.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'

/**
 * A run, split at its scripted actions. Part 0 precedes the first action, and part k begins with the k-th action. Each
 * part lists its stops (the steps that are not background events) in order.
 */
export type StepsGroupedByAction = readonly (readonly number[])[]

/**
 * Splits a run at its scripted actions. User actions (`at_step`) do not begin a part, because they occur at different
 * points in each run. An action that causes no step has an empty part.
 */
export function splitRunByActions(
  recording: Recording<unknown>,
  actions: readonly ScenarioAction[],
): StepsGroupedByAction {
  const partOf = new Map<number, number>()
  actions.forEach((action, index) => {
    if (action.at_step === undefined) partOf.set(index, partOf.size + 1)
  })
  const parts = Array.from({ length: partOf.size + 1 }, (): number[] => [])
  let part = 0
  for (const step of recording.steps) {
    // A timed action can start before the previous action ends, so their steps may interleave.
    part = Math.max(part, (step.action !== undefined && partOf.get(step.action)) || 0)
    if (!isRoutineStep(step)) parts[part]?.push(step.index)
  }
  return parts
}

/**
 * A shared timeline for several runs of the same script. A position identifies an action and a number of stops within
 * that action. A run that finishes an action first waits for the other runs. Position 0 is the start.
 */
export interface SharedTimelineOfRuns {
  /** The last position. */
  readonly length: number
  /** For each part, the position just before the part begins. */
  readonly starts: readonly number[]
  /** Returns the step that run number `run` shows at a position. */
  cursorAt(run: number, position: number): number
  /** Whether a run has finished the current action and is waiting for the other runs. */
  isWaitingAt(run: number, position: number): boolean
  /**
   * Returns the first position at which a run has reached step `cursor`, or the last position if that step is after the
   * run's last stop.
   */
  positionOf(run: number, cursor: number): number
  /** Returns the part that contains a position. */
  partAt(position: number): number
  /** Returns the number of positions in a part. */
  widthOf(part: number): number
  /** Returns the number of stops that a run has in a part. */
  stopsIn(run: number, part: number): number
}

/** Aligns runs of the same script on one timeline. All runs must have the same number of parts. */
export function alignRuns(runs: readonly StepsGroupedByAction[]): SharedTimelineOfRuns {
  const parts = Math.max(0, ...runs.map((run) => run.length))
  const widths = Array.from({ length: parts }, (_, part) =>
    runs.reduce((max, run) => Math.max(max, run[part]?.length ?? 0), 0),
  )
  const starts: number[] = []
  let length = 0
  for (const width of widths) {
    starts.push(length)
    length += width
  }
  const before = runs.map(lastStopsBeforeParts)
  const partAt = (position: number) => Math.max(0, findFirstIndex(parts, (p) => (starts[p] ?? 0) >= position) - 1)
  const cursorAt = (run: number, position: number) => {
    const part = partAt(position)
    const stops = runs[run]?.[part] ?? []
    const done = Math.min(position - (starts[part] ?? 0), stops.length)
    return (done > 0 ? stops[done - 1] : before[run]?.[part]) ?? 0
  }
  return {
    length,
    starts,
    cursorAt,
    isWaitingAt(run, position) {
      const part = partAt(position)
      return position - (starts[part] ?? 0) > (runs[run]?.[part]?.length ?? 0)
    },
    positionOf: (run, cursor) => findFirstIndex(length, (position) => cursorAt(run, position) >= cursor),
    partAt,
    widthOf: (part) => widths[part] ?? 0,
    stopsIn: (run, part) => runs[run]?.[part]?.length ?? 0,
  }
}

/** Returns the last stop before each part, or 0 (the start) if there is no earlier stop. */
function lastStopsBeforeParts(run: StepsGroupedByAction): number[] {
  let last = 0
  return run.map((stops) => {
    const found = last
    last = stops.at(-1) ?? last
    return found
  })
}

/**
 * Binary search: returns the first index below `count` that satisfies the predicate, or `count` if none does. The
 * predicate must also be true for all later indices.
 */
function findFirstIndex(count: number, predicate: (index: number) => boolean): number {
  let low = 0
  let high = count
  while (low < high) {
    const middle = (low + high) >>> 1
    if (predicate(middle)) high = middle
    else low = middle + 1
  }
  return low
}
