import type { Microseconds } from '../../engine/kernel/time.ts'
import { withEventNames } from '../../engine/run/realignActions.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { attachEventTraceToRun } from '../../engine/run/runTrace.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import type { AnyProtocol } from '../../narration/registry.ts'
import { builtRunOf, gesturesOf } from './builtRunOf.ts'
import type { LoadedRun } from './openRun.ts'

interface PlacedGesture {
  /** The number of the scenario's actions that stay. The later ones were chosen for a system that the gesture changes. */
  readonly keptCount: number
  readonly removesGestures: boolean
  readonly added: readonly ScenarioAction[]
  /** The step of the new run that shows the gesture. */
  readonly lastStep: number
}

const withFirstActions = (scenario: Scenario, count: number): Scenario => ({
  ...scenario,
  actions: scenario.actions.slice(0, count),
})

/**
 * Gives the actions of a gesture in "Build your own" the moment that is on screen. A gesture on an unsettled system has
 * `at_step`. A gesture on a settled system has none, so that it still waits for the earlier work if a setting changes.
 *
 * @param steps the number of steps that the first action takes.
 */
export function placeGesture(
  opened: LoadedRun,
  actions: readonly ScenarioAction[],
  steps: number,
  time_us: Microseconds,
): PlacedGesture {
  const { protocol, recording, cursor, frame } = opened
  const { scenario, gestures } = builtRunOf(opened)
  const lastStarted = maxOverItems(gestures, ({ step, index }) => (step <= cursor ? index : -1), -1)
  const earlierCount = gesturesOf(opened).find(({ index }) => index > lastStarted)?.index ?? scenario.actions.length
  const endsAtCursor = (count: number) => new ScenarioRun(protocol, withFirstActions(scenario, count)).toEnd(cursor + 1)
  // A wait for a consequence that has not begun yet is appended again after the new gesture.
  const endsWithWait = scenario.actions[earlierCount - 1]?.do === 'advance'
  const keptCount = endsWithWait && !endsAtCursor(earlierCount - 1) ? earlierCount - 1 : earlierCount
  const kept = withFirstActions(scenario, keptCount)
  const isSettled = endsAtCursor(keptCount)
  const hasTimers = protocol.progress?.hasUnfinishedWork !== undefined
  // An earlier action that had no effect can have a later time than the last step, and the times must not decrease.
  const end_ms = maxOverItems(kept.actions, ({ at_step, at_ms = 0 }) => (at_step === undefined ? at_ms : 0), 0)
  const at_ms = Math.max(time_us / 1000, isSettled ? end_ms : 0)
  const place = (action: ScenarioAction) => {
    if (isSettled) return hasTimers ? { ...action, at_ms } : action
    return withEventNames({ ...action, at_step: cursor, ...(time_us > frame.now_us && { at_ms }) }, recording)
  }
  const areSimultaneous = actions.every((action) => action.do === 'crash')
  const placed = actions.map((action, i) => ({
    ...(i === 0 || areSimultaneous ? place(action) : action),
    ...(i > 0 && { with_previous: true }),
  }))
  const start = isSettled && hasTimers ? countStepsUntil(protocol, kept, at_ms) : cursor
  return {
    keptCount,
    added: hasTimers && !isSettled ? withStepsOfFollowers(protocol, kept, placed) : placed,
    removesGestures: gestures.some(({ index }) => index >= keptCount),
    lastStep: Math.max(cursor, start) + (areSimultaneous ? Math.max(steps, actions.length) : steps),
  }
}

/** The heartbeats that are due at the time of an action come before that action. */
function countStepsUntil(protocol: AnyProtocol, scenario: Scenario, until_ms: number): number {
  const run = new ScenarioRun(protocol, { ...scenario, until_ms })
  run.toEnd()
  return run.kernel.steps
}

/** While a run only waits for timers, an action without a step would start at once, before the gesture's first action. */
function withStepsOfFollowers(
  protocol: AnyProtocol,
  kept: Scenario,
  actions: readonly ScenarioAction[],
): readonly ScenarioAction[] {
  const [first, ...followers] = actions
  if (first?.at_step === undefined || followers.every(({ at_step }) => at_step !== undefined)) return actions
  const run = new ScenarioRun(protocol, { ...kept, actions: [...kept.actions, first] })
  const trace = attachEventTraceToRun(run)
  run.toEnd(first.at_step + 1)
  const placeNext = (action: ScenarioAction, i: number) => {
    while (!run.isSettled && run.step());
    const placed = withEventNames({ ...action, at_step: run.kernel.steps }, trace)
    run.add(placed, kept.actions.length + 1 + i)
    run.step()
    return placed
  }
  return [first, ...followers.map(placeNext)]
}

/** After a change of settings, an action follows its event at once. Its old time would postpone the events in between. */
export const withoutTimesBetweenSteps = (scenario: Scenario): Scenario => ({
  ...scenario,
  actions: scenario.actions.map((action) => {
    const { at_ms: _, ...untimed } = action
    return action.at_step === undefined ? action : untimed
  }),
})
