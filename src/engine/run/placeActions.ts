import type { Action, Scenario } from '../scenario/scenario.ts'
import { actionsUpTo } from '../scenario/scenario.ts'
import { eventName, eventNames, messageName, messageNames, type Traced } from './eventNames.ts'
import { outlineOf } from './outline.ts'
import type { Protocol } from './protocol.ts'
import { Run } from './run.ts'

/**
 * Realigning needs a separate run for each action. If there are more actions than this, they all keep their step
 * numbers.
 */
const MAX_PLACED = 200

/** A run is searched for at most this many steps. */
const MAX_STEPS = 600_000

export interface Placed {
  readonly scenario: Scenario
  /**
   * The actions whose event or message no longer exists. They keep their original numbers, as far as the run's length
   * allows.
   */
  readonly strays: readonly Action[]
}

/**
 * A user action refers to a step, and possibly a message, by number. If it also has the name of that event or message,
 * this function updates the numbers to match the names in the current run.
 *
 * @param before The scenario before an edit. An action at the end of the old run moves to the end of the new run. An
 * action on a message that no longer exists will be removed, so the other actions are realigned without it.
 * @returns The same scenario object if all actions are already aligned.
 */
export function placeActions<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  before?: Scenario,
): Placed {
  const named = scenario.actions
    .filter(({ at_event, message_name }) => at_event !== undefined || message_name !== undefined)
    .sort((a, b) => stepOf(a) - stepOf(b))
  const last = named.at(-1)
  if (last === undefined || named.length > MAX_PLACED || stepOf(last) > MAX_STEPS) {
    return { scenario, strays: [] }
  }
  const asWritten = outlineOf(protocol, scenario, stepOf(last) + 1)
  if (named.every((action) => isInPlace(action, asWritten))) return { scenario, strays: [] }
  const places = new Map<Action, Action | undefined>(named.map((action) => [action, undefined]))
  const strays: Action[] = []
  // Actions are realigned in step order. Each is located in a run that includes all earlier realigned actions.
  const withPlaced = (leftOut: readonly Action[] = []) => ({
    ...scenario,
    actions: scenario.actions
      .flatMap((action) => (places.has(action) ? (places.get(action) ?? []) : action))
      .filter((action) => !leftOut.includes(action)),
  })
  for (const action of named) {
    const run = outlineOf(
      protocol,
      withPlaced(before && strays.filter(({ message }) => message !== undefined)),
      MAX_STEPS,
    )
    const comesLast = before !== undefined && action.message === undefined && endsAt(protocol, before, stepOf(action))
    const found = place(comesLast ? { ...action, at_step: run.steps.length, at_event: undefined } : action, run)
    places.set(action, found.action)
    if (found.isStray) strays.push(found.action)
  }
  return { scenario: withPlaced(), strays }
}

/** Returns a user action with `at_event` and `message_name` set to their names in the given run. */
export function named(action: Action, run: Traced): Action {
  const { at_event: _, message_name: __, ...plain } = action
  const [at_event, message_name] = namesOf(action, run)
  return { ...plain, ...(at_event && { at_event }), ...(message_name && { message_name }) } as Action
}

/** Whether the run would have ended by this step without the user actions from this step onward. */
function endsAt<S, M, T, C>(protocol: Protocol<S, M, T, C>, scenario: Scenario, step: number): boolean {
  return new Run(protocol, { ...scenario, actions: actionsUpTo(scenario, step) }).toEnd(step + 1)
}

function stepOf({ at_step }: Action): number {
  return at_step ?? 0
}

function namesOf(action: Action, run: Traced): readonly (string | undefined)[] {
  const { message } = action
  return [eventName(run, stepOf(action)), message === undefined ? undefined : messageName(run, Number(message))]
}

function isInPlace(action: Action, run: Traced): boolean {
  const [at_event, message_name] = namesOf(action, run)
  return at_event === action.at_event && message_name === action.message_name
}

function place(action: Action, run: Traced): { action: Action; isStray: boolean } {
  const event = action.at_event === undefined ? stepOf(action) : eventNames(run).indexOf(action.at_event) + 1
  const isGone = event === 0 && action.at_event !== undefined
  const at_step = Math.min(isGone ? stepOf(action) : event, run.steps.length)
  if (action.message === undefined) return { action: named({ ...action, at_step }, run), isStray: isGone }
  const message = run.messages[messageNames(run).indexOf(String(action.message_name))]
  if (message === undefined) return { action: { ...action, at_step }, isStray: true }
  // An action can be applied to a message only while the message is in flight.
  const onItsWay = Math.max(message.sentStep, Math.min(at_step, message.endStep - 1))
  return { action: named({ ...action, at_step: onItsWay, message: message.id }, run), isStray: false }
}
