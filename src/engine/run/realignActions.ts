import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import { actionsBeforeStep } from '../scenario/scenario.ts'
import { withoutItems } from '../text/collections.ts'
import { isMessageAction, messageNameOfAction } from './commonActions.ts'
import type { Protocol } from './protocol.ts'
import { ScenarioRun } from './run.ts'
import { runAndTraceEvents } from './runTrace.ts'
import {
  type EventTraceOfRun,
  stableNameOfMessage,
  stableNameOfStep,
  stableNamesOfMessages,
  stableNamesOfSteps,
} from './stableNamesOfSteps.ts'

/**
 * Updating the step numbers of user actions takes one run of the scenario per action. If there are more actions than
 * this, that would be too slow, and no numbers are updated. The actions that needed it are reported instead.
 */
const MAX_REALIGNED_ACTIONS = 200

/** Only this many steps of a run are searched for the event that an action refers to. */
const MAX_STEPS = 600_000

export interface ScenarioWithRenumberedActions {
  readonly scenario: Scenario
  /**
   * The actions whose event or message no longer exists. They keep their step numbers, or move to the last step if the
   * run is now shorter.
   */
  readonly strays: readonly ScenarioAction[]
  /** Set if there are too many actions to update: the first action whose numbers no longer match its names. */
  readonly firstMisplaced?: ScenarioAction
}

/**
 * Updates the step and message numbers in a scenario's user actions. These numbers can shift when the scenario or the
 * protocol changes. Each action also stores the names of its step and message (`at_event`, `message_name`), so the new
 * numbers are looked up by name. Returns the same scenario object if no number changes.
 *
 * @param before The scenario before the user edited it. If it is given:
 * - An action that was at the end of the old run moves to the end of the new run.
 * - An action whose message no longer exists does not affect the other actions' numbers. The caller should delete it.
 */
export function remapUserActionsByEventName<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  before?: Scenario,
): ScenarioWithRenumberedActions {
  const namedActions = scenario.actions
    .filter((action) => action.at_event !== undefined || messageNameOfAction(action) !== undefined)
    .sort((a, b) => stepOf(a) - stepOf(b))
  const last = namedActions.at(-1)
  if (last === undefined || stepOf(last) > MAX_STEPS) return { scenario, strays: [] }
  const asWritten = runAndTraceEvents(protocol, scenario, stepOf(last) + 1)
  if (namedActions.length > MAX_REALIGNED_ACTIONS)
    return { scenario, strays: [], firstMisplaced: findFirstMisplaced(namedActions, asWritten) }
  if (namedActions.every((action) => isAligned(action, asWritten))) return { scenario, strays: [] }
  const realigned = new Map<ScenarioAction, ScenarioAction | undefined>(
    namedActions.map((action) => [action, undefined]),
  )
  const strays: ScenarioAction[] = []
  // An action changes the steps after it, so the actions are updated in step order. Each action's event is looked up in
  // a run that already includes the earlier, updated actions.
  const withRealigned = (leftOut: readonly ScenarioAction[] = []) => ({
    ...scenario,
    actions: withoutItems(
      scenario.actions.flatMap((action) => (realigned.has(action) ? (realigned.get(action) ?? []) : action)),
      leftOut,
    ),
  })
  for (const action of namedActions) {
    const run = runAndTraceEvents(protocol, withRealigned(before && strays.filter(isMessageAction)), MAX_STEPS)
    const comesLast = before !== undefined && !isMessageAction(action) && endsAt(protocol, before, stepOf(action))
    const found = realignAction(comesLast ? { ...action, at_step: run.steps.length, at_event: undefined } : action, run)
    realigned.set(action, found.action)
    if (found.isStray) strays.push(found.action)
  }
  return { scenario: withRealigned(), strays }
}

/** Returns a user action with `at_event` and `message_name` set to their names in the given run. */
export function withEventNames(action: ScenarioAction, run: EventTraceOfRun): ScenarioAction {
  const { at_event: _, message_name: __, ...plain }: ScenarioAction & { message_name?: string } = action
  const [at_event, message_name] = namesOf(action, run)
  return { ...plain, ...(at_event && { at_event }), ...(message_name && { message_name }) }
}

/** Whether the run ends by `step` if the user actions at `step` and later are removed. */
function endsAt<S, M, T, C>(protocol: Protocol<S, M, T, C>, scenario: Scenario, step: number): boolean {
  return new ScenarioRun(protocol, { ...scenario, actions: actionsBeforeStep(scenario, step) }).toEnd(step + 1)
}

function stepOf({ at_step }: ScenarioAction): number {
  return at_step ?? 0
}

function namesOf(action: ScenarioAction, run: EventTraceOfRun): readonly (string | undefined)[] {
  return [
    stableNameOfStep(run, stepOf(action)),
    isMessageAction(action) ? stableNameOfMessage(run, action.message) : undefined,
  ]
}

function isAligned(action: ScenarioAction, run: EventTraceOfRun): boolean {
  const [at_event, message_name] = namesOf(action, run)
  return at_event === action.at_event && message_name === messageNameOfAction(action)
}

/** Names all steps at once, because `isAligned` reads the whole run for each action. */
function findFirstMisplaced(actions: readonly ScenarioAction[], run: EventTraceOfRun): ScenarioAction | undefined {
  const events = stableNamesOfSteps(run)
  const messageIds = new Map(stableNamesOfMessages(run).map((name, i) => [name, run.messages[i]?.id]))
  return actions.find((action) => {
    if (action.at_event !== undefined && action.at_event !== events[stepOf(action) - 1]) return true
    const name = messageNameOfAction(action)
    return isMessageAction(action) && name !== undefined && messageIds.get(String(name)) !== action.message
  })
}

export const TOO_MANY_ACTIONS_TEXT = `With more than ${MAX_REALIGNED_ACTIONS} actions, each action keeps its step number instead of following its event.`

export const describeMisplacedAction = (action: ScenarioAction): string =>
  `The action at step ${stepOf(action)} no longer matches its saved event, so its effect may differ. ${TOO_MANY_ACTIONS_TEXT}`

function realignAction(action: ScenarioAction, run: EventTraceOfRun): { action: ScenarioAction; isStray: boolean } {
  const event = action.at_event === undefined ? stepOf(action) : stableNamesOfSteps(run).indexOf(action.at_event) + 1
  const isGone = event === 0 && action.at_event !== undefined
  const at_step = Math.min(isGone ? stepOf(action) : event, run.steps.length)
  if (!isMessageAction(action)) return { action: withEventNames({ ...action, at_step }, run), isStray: isGone }
  const message = run.messages[stableNamesOfMessages(run).indexOf(String(action.message_name))]
  if (message === undefined) return { action: { ...action, at_step }, isStray: true }
  // An action can be applied to a message only while the message is in flight.
  const stepInFlight = Math.max(message.sentStep, Math.min(at_step, message.endStep - 1))
  return { action: withEventNames({ ...action, at_step: stepInFlight, message: message.id }, run), isStray: false }
}
