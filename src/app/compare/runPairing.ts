import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type Step } from '../../engine/record/step.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import type { AnyProtocol } from '../../narration/registry.ts'
import { alignRunsOnSharedTimeline, type SharedTimelineOfRuns } from '../../scene/timeline/runAlignment.ts'
import { longestCommonSubsequence, type MatchedIndexes } from './longestCommonSubsequence.ts'

export type ValuesOfBothRuns<T> = readonly [T, T]

export const mapValuesOfBothRuns = <T, U>(
  [a, b]: ValuesOfBothRuns<T>,
  transform: (one: T, side: 0 | 1) => U,
): ValuesOfBothRuns<U> => [transform(a, 0), transform(b, 1)]

export interface ComparedRun {
  readonly protocol: AnyProtocol
  /** The scenario, including all user actions. */
  readonly scenario: Scenario
  readonly recording: Recording
}

/** Two runs aligned on one timeline. */
export interface AlignedRunPair {
  readonly alignment: SharedTimelineOfRuns
  /** The positions at which both runs start the same action. */
  readonly actions: readonly { readonly position: number; readonly label: string }[]
  /** The ranges of positions (inclusive) in which the runs have different events. */
  readonly divergences: readonly { readonly from: number; readonly to: number }[]
}

/**
 * The maximum total size of the tables for the longest common subsequence (LCS) of two runs. Filling this many cells
 * takes some tens of milliseconds.
 */
const MAX_LCS_CELLS = 4_000_000

/**
 * Aligns two runs on one timeline. The runs may come from different labs.
 *
 * First it matches the actions that occur in both runs. Then it matches equal events between those actions. This way,
 * one extra step in one run does not make all later steps differ.
 */
export function alignRunPair(runs: ValuesOfBothRuns<ComparedRun>): AlignedRunPair {
  const stops = mapValuesOfBothRuns(runs, ({ recording }) => recording.steps.filter((step) => !isRoutineStep(step)))
  const events = mapValuesOfBothRuns(runs, ({ protocol }, side) =>
    stops[side].map((step) => getEventKey(step, protocol)),
  )
  const actionStarts = mapValuesOfBothRuns(runs, ({ scenario }, side) =>
    findActionStarts(stops[side], scenario.actions),
  )
  const shared = longestCommonSubsequence(
    ...mapValuesOfBothRuns(actionStarts, (all) => namesOfItems(all)),
    MAX_LCS_CELLS,
  ).map((match) => mapValuesOfBothRuns(match, (i, side) => actionStarts[side][i] as ActionStart))
  const syncPoints = findSyncPoints(
    events,
    shared.map((action) => mapValuesOfBothRuns(action, ({ stop }) => stop)),
  )
  const alignment = alignRunsOnSharedTimeline(
    mapValuesOfBothRuns(stops, (steps, side) =>
      [0, ...syncPoints.map((syncPoint) => syncPoint[side])].map((from, i, all) =>
        steps.slice(from, all[i + 1]).map(({ index }) => index),
      ),
    ),
  )
  const actions = shared.map(([{ step, label }]) => ({ position: alignment.positionOf(0, step), label }))
  const stepKeys = mapValuesOfBothRuns(stops, (steps, side) =>
    steps.map(({ sent }, i) => `${events[side][i]} ${sent.length}`),
  )
  return { alignment, actions, divergences: findDivergences(alignment, stepKeys) }
}

/** Returns the index pairs at which the runs are aligned: the shared actions and the equal events between them. */
function findSyncPoints(
  events: ValuesOfBothRuns<readonly string[]>,
  actions: readonly MatchedIndexes[],
): MatchedIndexes[] {
  const ends = [...actions, mapValuesOfBothRuns(events, ({ length }) => length)]
  return ends.flatMap((end, i) => {
    const from = mapValuesOfBothRuns<number, number>(ends[i - 1] ?? [-1, -1], (stop) => stop + 1)
    const between = mapValuesOfBothRuns(events, (all, side) => all.slice(from[side], end[side]))
    const met = longestCommonSubsequence(...between, MAX_LCS_CELLS / ends.length).map((match) =>
      mapValuesOfBothRuns(match, (stop, side) => from[side] + stop),
    )
    return i < actions.length ? [...met, end] : met
  })
}

function findDivergences(
  alignment: SharedTimelineOfRuns,
  stepKeys: ValuesOfBothRuns<readonly string[]>,
): AlignedRunPair['divergences'] {
  const divergences: { from: number; to: number }[] = []
  const done: [number, number] = [0, 0]
  for (let position = 1; position <= alignment.length; position++) {
    const [a, b] = mapValuesOfBothRuns(stepKeys, (all, side) =>
      alignment.isWaitingAt(side, position) ? undefined : all[done[side]++],
    )
    if (a === b) continue
    const last = divergences.at(-1)
    if (last?.to === position - 1) last.to = position
    else divergences.push({ from: position, to: position })
  }
  return divergences
}

interface ActionStart {
  readonly stop: number
  readonly step: number
  readonly name: string
  readonly label: string
}

/**
 * Returns the step at which each action starts. The result omits an action that the user added during the run, unless
 * the action has a `mark` (a label on the timeline). The step of an omitted action is aligned like any other event.
 */
function findActionStarts(stops: readonly Step[], actions: readonly ScenarioAction[]): ActionStart[] {
  const found = new Map<ScenarioAction, ActionStart>()
  stops.forEach((step, stop) => {
    const action = actions[step.action ?? -1]
    if (action === undefined || found.has(action)) return
    const { mark, mark_id, at_step, at_ms: _time, ...deed } = action
    if (mark === undefined && at_step !== undefined) return
    found.set(action, {
      stop,
      step: step.index,
      name: mark_id ?? mark ?? JSON.stringify(deed),
      label: mark ?? action.do,
    })
  })
  return [...found.values()]
}

function getEventKey(step: Step, protocol: AnyProtocol): string {
  const { kind, node, from, input, messageId, lost } = step
  const detail = kind === 'command' ? JSON.stringify(input) : messageId === null ? '' : protocol.label(input)
  return [kind, node, from, lost, protocol.narration?.describeEvent?.(step) ?? detail].join(' ')
}
