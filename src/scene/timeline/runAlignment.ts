import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep } from '../../engine/record/step.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { createArray, maxOverItems } from '../../engine/text/collections.ts'
import { binarySearchFirstIndex } from './stepAxis.ts'

/**
 * The step numbers of a run, with one list (a "part") per action of the scenario. Part 0 has the steps before the first
 * action, and part k begins with the k-th action. Background events, such as regular heartbeats, are left out.
 */
export type StepsGroupedByAction = readonly (readonly number[])[]

/**
 * Groups the steps of a run into one list per action of the scenario. An action that causes no step gets an empty list.
 * Actions that the user added (those with `at_step`) start no new list, because they occur at different points in each
 * run.
 */
export function groupStepsByScenarioAction(
  recording: Recording,
  actions: readonly ScenarioAction[],
): StepsGroupedByAction {
  const partOf = new Map<number, number>()
  actions.forEach((action, index) => {
    if (action.at_step === undefined) partOf.set(index, partOf.size + 1)
  })
  const parts = createArray(partOf.size + 1, (): number[] => [])
  let part = 0
  for (const step of recording.steps) {
    // Never return to an earlier action's list. An action with a start time can begin before the previous action ends,
    // so the steps of the two may be mixed.
    part = Math.max(part, (step.action !== undefined && partOf.get(step.action)) || 0)
    if (!isRoutineStep(step)) parts[part]?.push(step.index)
  }
  return parts
}

/**
 * One timeline for several runs of the same actions, so that the runs can be compared side by side. The timeline has
 * one section (a "part") per action, and position 0 is the start. If a run needs fewer steps for an action, it waits
 * until the other runs finish that action.
 */
export interface SharedTimelineOfRuns {
  /** The last position on the shared timeline. */
  readonly length: number
  /** For each action, the last position on the timeline before that action's first step. */
  readonly starts: readonly number[]
  /** Returns the step that run number `run` shows at a position. */
  cursorAt(run: number, position: number): number
  /** Whether a run has finished the current action and is waiting for the other runs. */
  isWaitingAt(run: number, position: number): boolean
  /**
   * Returns the first position at which run number `run` has reached step `cursor`. If the timeline never reaches that
   * step, returns the last position.
   */
  positionOf(run: number, cursor: number): number
  /** Returns the number of the part (the section for one action) that contains a position. */
  partAt(position: number): number
  /** Returns the number of positions in a part (the section for one action). */
  widthOf(part: number): number
  /** Returns the number of steps that a run has in a part, not counting background events such as heartbeats. */
  stopsIn(run: number, part: number): number
}

/**
 * Aligns several runs on one timeline, so that each action starts at the same position in all runs. All runs must have
 * the same number of actions.
 */
export function alignRunsOnSharedTimeline(runs: readonly StepsGroupedByAction[]): SharedTimelineOfRuns {
  const parts = maxOverItems(runs, (run) => run.length, 0)
  const stopsIn = (run: number, part: number) => runs[run]?.[part]?.length ?? 0
  const widths = createArray(parts, (part) => maxOverItems(runs, (_, run) => stopsIn(run, part)))
  const starts: number[] = []
  let length = 0
  for (const width of widths) {
    starts.push(length)
    length += width
  }
  const before = runs.map(lastStopsBeforeParts)
  const partAt = (position: number) =>
    Math.max(0, binarySearchFirstIndex(parts, (p) => (starts[p] ?? 0) >= position) - 1)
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
      return position - (starts[part] ?? 0) > stopsIn(run, part)
    },
    positionOf: (run, cursor) => binarySearchFirstIndex(length, (position) => cursorAt(run, position) >= cursor),
    partAt,
    widthOf: (part) => widths[part] ?? 0,
    stopsIn,
  }
}

/** For each list of steps in `run`, returns the last step of the lists before it, or 0 if they are all empty. */
function lastStopsBeforeParts(run: StepsGroupedByAction): number[] {
  let last = 0
  return run.map((stops) => {
    const found = last
    last = stops.at(-1) ?? last
    return found
  })
}
