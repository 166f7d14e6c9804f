import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../../engine/scenario/parse.ts'
import { type Scenario, type ScenarioAction, toScenarioDocument } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import { loadProtocolModule, validateProtocolInvariants } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { CustomScenario } from '../../../protocols/custom/state.ts'

/**
 * Returns the scenario with other code, and without the parts that no longer fit, such as an action for a removed node.
 * Throws a `UserCodeError` if the code cannot be loaded.
 */
export function withReplacedProtocolCode(scenario: Scenario, source: string): Scenario {
  // Load the code first. `validateScenario` would also report an error in the code, but without its line number.
  validateProtocolInvariants(loadProtocolModule(source))
  const { beats, ...rest } = toScenarioDocument(scenario)
  const edited = {
    ...rest,
    config: { ...(scenario as CustomScenario).config, source },
    summary: '',
    expect: [],
    // The headline of a key step may be false for the new code. The player replaces these headlines only in an edited
    // built-in example (`basedOn`), so every other scenario loses its key steps.
    ...(beats && scenario.basedOn !== undefined && { beats }),
  }
  const first = validateScenario(edited, scenarioFormats)
  if (first.ok) return first.scenario
  const keepValid = (field: string, actions: readonly ScenarioAction[]) =>
    actions.filter((_, i) => !first.errors.some(({ path }) => path.startsWith(`${field}[${i}]`)))
  const { actions, may, solution } = edited
  const second = validateScenario(
    {
      ...edited,
      actions: keepValid('actions', actions),
      ...(may && { may: keepValid('may', may) }),
      ...(solution && { solution: keepValid('solution', solution) }),
    },
    scenarioFormats,
  )
  if (!second.ok) throw new UserCodeError(formatErrorLines(second.errors).join(' '))
  return second.scenario
}
