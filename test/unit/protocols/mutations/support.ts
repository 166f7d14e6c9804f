import { expect } from 'vitest'
import { createModelCheckQuery, type ModelCheckOptions } from '../../../../src/engine/checker/createQuery.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { type Document, read } from '../../../support/scenarios.ts'

/** The effect of disabling or replacing one line of a listing. */
export interface MutationCase {
  /** `line` disables the line; `line=form` replaces it. */
  readonly mutation: string
  readonly scenario: Scenario
  readonly observe: (scenario: Scenario) => unknown
  readonly mutated: unknown
  /** The expected observation without the mutation. Omitted if the complete search takes too long. */
  readonly intact?: unknown
  readonly isSlow?: boolean
  /** The property that `observe` reads, if `mutated` does not name it. */
  readonly property?: string
}

/** Returns the property that a case expects the mutation to violate, if any. */
export const propertyViolatedBy = ({ mutated, property }: MutationCase): string | undefined =>
  Array.isArray(mutated) ? mutated[0] : mutated === 'violated' ? property : undefined

export const scenarioOf = (lab: string, config: Document, actions: readonly Document[] = [], more = {}) =>
  read({ schema: 'clusterscope/1', lab, title: 'a test', config, actions, ...more })

export function mutate(scenario: Scenario, mutation: string): Scenario {
  const [line, form] = mutation.split('=')
  return form === undefined
    ? { ...scenario, without: [...(scenario.without ?? []), line] }
    : { ...scenario, instead: { [line]: form } }
}

/**
 * Observes the model checker's outcome, or the violated property and the length of the shortest counterexample.
 *
 * @param isStart selects the state of the run from which the search begins.
 */
export const modelCheck =
  (asked: ModelCheckOptions = {}, isStart?: (run: ScenarioRun<unknown, unknown, unknown, unknown>) => boolean) =>
  (scenario: Scenario) => {
    const protocol = getLoadedProtocol(scenario.lab)
    const run = new ScenarioRun(protocol, scenario)
    while (isStart?.(run) === false) run.step()
    const { outcome, property, depth, counterexample } = runModelCheck(
      createModelCheckQuery(protocol, scenario, run.kernel.steps, asked),
    )
    if (counterexample === null) return outcome
    expect(simulate(protocol, read(counterexample)).properties[property]).toBe('violated')
    return [property, depth]
  }

export const resultOf = (scenario: Scenario) => simulate(getLoadedProtocol(scenario.lab), scenario)

/** A case in which the scenario's own run violates a property only with the mutation. */
export const violatedInRun = (mutation: string, scenario: Scenario, property: string): MutationCase => ({
  mutation,
  scenario,
  property,
  observe: (one) => resultOf(one).properties[property],
  intact: 'holds',
  mutated: 'violated',
})

/** A case in which the model checker finds a violation in `depth` transitions, but only with the mutation. */
export const violatedInSearch = (
  mutation: string,
  scenario: Scenario,
  property: string,
  depth: number,
): MutationCase => ({
  mutation,
  scenario,
  observe: modelCheck({ property }),
  intact: 'holds',
  mutated: [property, depth],
})
