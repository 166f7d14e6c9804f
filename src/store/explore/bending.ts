import { eventNames } from '../../engine/run/eventNames.ts'
import { traceScenario } from '../../engine/run/outline.ts'
import { type CodeMutation, codeVariantOf } from '../../engine/scenario/bends.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { editScenario } from '../editScenario.ts'
import type { Opened } from '../opened.ts'
import { useSession } from '../session.ts'

/** The state of a pseudocode line: original (`own`), disabled (`out`), or replaced by a named alternative. */
export type Form = 'own' | 'out' | { readonly as: string }

export function formIn(scenario: Pick<Scenario, 'without' | 'instead'>, line: string): Form {
  const code = codeVariantOf(scenario)
  const form = code.formOf(line)
  if (!code.has(line)) return 'out'
  return form === undefined ? 'own' : { as: form }
}

/** Returns the text that the listing shows for a variant of a line. */
export const textOf = (bend: CodeMutation, form: Form, own: string): string =>
  typeof form === 'string' ? own : (bend.instead?.[form.as] ?? own)

/** Switches a line to another variant and recomputes the run. The view stays at the same event. */
export function setForm(line: string, text: string, form: Form): void {
  const { opened } = useSession.getState()
  if (opened === undefined) return
  const change = (scenario: Scenario) => withForm(scenario, line, form)
  editScenario(`“${text}”`, change, stepOfSameEvent(opened, change(shownScenario(opened))))
}

export const shownScenario = ({ tree, branch }: Opened): Scenario => tree.branch(branch).scenario

export function withForm({ without = [], instead = {}, ...rest }: Scenario, line: string, form: Form): Scenario {
  const gone = without.filter((one) => one !== line)
  if (form === 'out') gone.push(line)
  const bent = Object.entries(instead).filter(([one]) => one !== line)
  if (typeof form === 'object') bent.push([line, form.as])
  return {
    ...rest,
    ...(gone.length > 0 && { without: gone }),
    ...(bent.length > 0 && { instead: Object.fromEntries(bent) }),
  }
}

/** The changed run is searched for the current event up to this many steps past the event's old position. */
const MOST_MORE = 1000

/**
 * Returns the step of the current event in the changed run. If the event no longer happens, uses the last earlier event
 * that does.
 */
function stepOfSameEvent({ protocol, recording, cursor }: Opened, changed: Scenario): number {
  const { steps, messages } = recording
  const before = eventNames({ steps: steps.slice(0, cursor), messages })
  const after = new Map(
    eventNames(traceScenario(protocol, changed, cursor + MOST_MORE)).map((name, i) => [name, i + 1]),
  )
  return after.get(before.findLast((name) => after.has(name)) ?? '') ?? 0
}
