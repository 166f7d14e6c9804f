import { createModelCheckQuery, type ModelCheckOptions } from '../../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../../src/engine/checker/modelChecker.ts'
import type { World } from '../../../src/engine/kernel/world.ts'
import type { Protocol } from '../../../src/engine/run/protocol.ts'
import { propertySuiteOf } from '../../../src/engine/run/protocol.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { toCanonicalJson } from '../../../src/engine/text/canonical.ts'

/**
 * Searches all states, and returns the distinct views of the states that have no message in flight. Returns undefined
 * if the search reaches a limit. This replaces a comparison of terminal states in labs whose runs never end.
 */
export function collectQuiescentViews<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  options: ModelCheckOptions,
  viewOf: (world: World<S>) => unknown,
): string[] | undefined {
  const views = new Set<string>()
  const checkProperty = (world: World<S>) => {
    if (world.messagesInFlight().length === 0) views.add(toCanonicalJson(viewOf(world)))
    return { holds: true }
  }
  const observed = { ...protocol, suite: { ...propertySuiteOf(protocol, scenario), checkProperty } }
  const { outcome } = new ModelChecker(createModelCheckQuery(observed, scenario, 0, options)).search()
  return outcome === 'holds' ? [...views].sort() : undefined
}
