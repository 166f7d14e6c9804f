import type { PropertyVerdict } from '../../engine/checker/property.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { remapUserActionsByEventName } from '../../engine/run/realignActions.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../narration/registry.ts'

/**
 * The verdict of each property at the end of a run, with the original code (`written`) and with the modified code
 * (`changed`).
 */
export interface VerdictsOfOriginalAndEditedCode {
  readonly written: readonly PropertyVerdict[]
  readonly changed: readonly PropertyVerdict[]
}

/** A run that never ends is checked after this many steps. */
const MAX_STEPS = 200_000

export function compareVerdictsForCodeChange(
  protocol: AnyProtocol,
  mutated: Scenario,
): VerdictsOfOriginalAndEditedCode {
  const { without: _without, instead: _instead, ...whole } = mutated
  const checkAtEnd = (scenario: Scenario) => {
    const run = new ScenarioRun(protocol, scenario)
    run.toEnd(MAX_STEPS)
    return propertySuiteOf(protocol, scenario).check(run.kernel)
  }
  return { written: checkAtEnd(remapUserActionsByEventName(protocol, whole).scenario), changed: checkAtEnd(mutated) }
}
