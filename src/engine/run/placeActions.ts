import type { Action, Scenario } from '../scenario/scenario.ts'
import { actionsUpTo } from '../scenario/scenario.ts'
import { eventName, eventNames, messageName, messageNames, type Traced } from './eventNames.ts'
import { outlineOf } from './outline.ts'
import type { Protocol } from './protocol.ts'
import { Run } from './run.ts'

/** Each is looked for in a run of its own where one is not in its place; more than this are left at their numbers. */
const MAX_PLACED = 200

/** A run is searched no further than this. */
const MAX_STEPS = 600_000

export interface Placed {
  readonly scenario: Scenario
  /** Actions of `scenario` whose event, or message, does not exist any more: they stay at its number. */
  readonly strays: readonly Action[]
}

/**
 * Actions by hand stand after a step of a run, and on a message of it, both by their numbers. This puts those that name
 * the event or the message too where these are now.
 *
 * @param before of an edit, the scenario as it was. What was done when its run had ended is done at the end again. What
 *   was done to a message that is gone is about to be left out, so the others are placed without it.
 * @returns the same scenario where all are in their places.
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
  // In the order of the run: each is looked for in a run with all that come before it.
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

/** An action by hand with the names of its event and its message, as they are in the run that it is done to. */
export function named(action: Action, run: Traced): Action {
  const { at_event: _, message_name: __, ...plain } = action
  const [at_event, message_name] = namesOf(action, run)
  return { ...plain, ...(at_event && { at_event }), ...(message_name && { message_name }) } as Action
}

/** Whether a run would end with a step, but for what is done by hand from there on. */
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
  // Only on its way can anything be done to it.
  const onItsWay = Math.max(message.sentStep, Math.min(at_step, message.endStep - 1))
  return { action: named({ ...action, at_step: onItsWay, message: message.id }, run), isStray: false }
}
