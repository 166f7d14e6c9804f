import type { Recording } from '../../engine/record/recording.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { ascendingBy } from '../../engine/text/collections.ts'
import { findActionsAddedByUser } from '../../narration/story/finishedRun.ts'

/** The actions that the user has added to "Build your own" with one click or drag. */
export interface Gesture<Action extends ScenarioAction = ScenarioAction> {
  readonly actions: readonly Action[]
  /** The index of the first action in the scenario. */
  readonly index: number
}

export interface RecordedGesture<Action extends ScenarioAction = ScenarioAction> extends Gesture<Action> {
  /** The gesture's first step. */
  readonly step: number
}

/** Returns the user's gestures in order. Waiting for a consequence is no gesture. */
export function listGestures(scenario: Scenario, builtIn: Scenario | undefined): Gesture[] {
  const gestures: { actions: ScenarioAction[]; index: number }[] = []
  for (const [index, action] of builtIn ? findActionsAddedByUser(scenario, builtIn) : []) {
    const last = gestures.at(-1)
    if (action.with_previous && last) last.actions.push(action)
    else gestures.push({ actions: [action], index })
  }
  return gestures
}

/** Returns the gestures that have a step in the recording, in the order of those steps. */
export function locateGestures(gestures: readonly Gesture[], { steps }: Recording): RecordedGesture[] {
  const firstSteps = new Map<number, number>()
  for (const { action, index } of steps)
    if (action !== undefined && !firstSteps.has(action)) firstSteps.set(action, index)
  const located = gestures.flatMap((gesture) => {
    const step = Math.min(...gesture.actions.map((_, i) => firstSteps.get(gesture.index + i) ?? Infinity))
    return step === Infinity ? [] : { ...gesture, step }
  })
  return located.sort(ascendingBy('step'))
}
