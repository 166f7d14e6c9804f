import { outlineOf } from '../engine/run/outline.ts'
import { named } from '../engine/run/placeActions.ts'
import type { Action, Scenario } from '../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../protocols/registry.ts'

/** The actions of a built-in scenario; those after a step are named by its own run, not by that of an edited one. */
export function scriptOf(protocol: AnyProtocol, original: Scenario | undefined): readonly Action[] {
  if (original === undefined) return []
  const last = Math.max(-1, ...original.actions.map(({ at_step = -1 }) => at_step))
  if (last < 0) return original.actions
  const run = outlineOf(protocol, original, last + 1)
  return original.actions.map((action) => (action.at_step === undefined ? action : named(action, run)))
}

/** Whether two actions do the same to the same message, or the same without one. */
export const isSameDeed = (a: Action, b: Action): boolean =>
  a.do === b.do && a.message_name === b.message_name && (a.at_step === undefined) === (b.at_step === undefined)

/**
 * An edited scenario with what earlier edits have left out of its original's script, because their runs had no such
 * messages: so a run depends on the values that are chosen, not on the way to them.
 */
export function withWholeScript(scenario: Scenario, script: readonly Action[]): Scenario {
  const isScripted = (action: Action) => script.some((one) => isSameDeed(one, action))
  const byHand = scenario.actions.filter((one) => one.at_step !== undefined && !isScripted(one))
  // What somebody has done by hand before it has led elsewhere: a branch has none of its parent's future.
  const isPast = ({ at_step = 0 }: Action) => byHand.every((one) => (one.at_step ?? 0) > at_step)
  const actions = [...scenario.actions]
  let next = 0
  for (const one of script) {
    const found = actions.findIndex((action, i) => i >= next && isSameDeed(action, one))
    if (found >= 0) next = found + 1
    else if (one.message !== undefined && isPast(one)) actions.splice(next++, 0, one)
  }
  return { ...scenario, actions }
}
