import type { Protocol } from '../../src/engine/run/protocol.ts'
import type { SimulationResult } from '../../src/engine/run/result.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { type Scenario, toScenarioDocument } from '../../src/engine/scenario/scenario.ts'
import { validationErrors } from '../support/scenarios.ts'
import { demand } from './laws.ts'

/**
 * Reruns a scenario with its first suggested remedy added, until no remedy is left. Returns the result of the last run.
 */
export function runWithRemedies<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  rounds: number,
): SimulationResult {
  let next = scenario
  for (let round = 0; ; round++) {
    const result = simulate(protocol, next)
    const first = result.stuck.find(({ remedy }) => remedy.length > 0)
    if (first === undefined) return result
    demand(round < rounds, () => `after ${round} rounds: ${first.says}`)
    for (const action of first.remedy) {
      const at_step = simulate(protocol, next).steps
      next = { ...next, actions: [...next.actions, { ...action, at_step }] }
    }
    const errors = validationErrors(toScenarioDocument(next))
    demand(errors.length === 0, () => `what is proposed is refused: ${errors.join('; ')}`)
  }
}
