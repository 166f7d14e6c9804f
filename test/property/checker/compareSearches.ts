import { expect } from 'vitest'
import { createModelCheckQuery, type ModelCheckOptions } from '../../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../../src/engine/checker/modelChecker.ts'
import type { ModelCheckResult } from '../../../src/engine/checker/modelCheckResult.ts'
import type { ModelCheckQuery } from '../../../src/engine/checker/stateSpace.ts'
import { convertTraceToScenario } from '../../../src/engine/checker/traceToScenario.ts'
import type { World } from '../../../src/engine/kernel/world.ts'
import { type Protocol, propertySuiteOf } from '../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'

const DEFAULT_MAX_STATES = 20_000

interface ComparisonOptions<S> extends Omit<ModelCheckOptions, 'isPlain'> {
  /** The step at which both searches start. The default is 0. */
  readonly step?: number
  /**
   * Describes a state in which a run ends. If it is given and the property holds, both searches must find the same set
   * of descriptions. Omit whatever the reduction merges, such as dead fields and the names of symmetric nodes.
   */
  readonly describeTerminalState?: (world: World<S>) => string
}

/**
 * Runs the plain and the reduced search. Expects the same outcome, and that the reduced search's counterexample
 * violates the property when the simulator replays it. If the plain search has no verdict (by default within 20,000
 * states), the outcomes are not compared. So callers should count the outcomes that they reach.
 */
export function compareSearches<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  { step = 0, describeTerminalState, ...options }: ComparisonOptions<S> = {},
): { plain: ModelCheckResult; reduced: ModelCheckResult } {
  const search = (isPlain: boolean) => {
    const bounds = { states: DEFAULT_MAX_STATES, ...options.bounds }
    const query = createModelCheckQuery(protocol, scenario, step, { ...options, bounds, isPlain })
    const checker = new ModelChecker(query)
    const terminalStates = new Set<string>()
    if (describeTerminalState) checker.onTerminalState = (world) => terminalStates.add(describeTerminalState(world))
    return { query, checker, terminalStates, result: checker.search() }
  }
  const [plain, reduced] = [search(true), search(false)]
  if (plain.result.outcome !== 'bounded') expect(reduced.result.outcome).toBe(plain.result.outcome)
  if (reduced.result.outcome === 'violated') expectReplay(reduced.query, reduced.checker, reduced.result)
  if (plain.result.outcome === 'holds') {
    expect(reduced.result.temporarilyFalse).toBe(plain.result.temporarilyFalse)
    expect([...reduced.terminalStates].sort()).toEqual([...plain.terminalStates].sort())
  }
  return { plain: plain.result, reduced: reduced.result }
}

function expectReplay<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  checker: ModelChecker<S, M, T, C>,
  { property }: ModelCheckResult,
): void {
  const { scenario, steps } = convertTraceToScenario(query, checker.counterexampleTrace())
  const run = new ScenarioRun(query.protocol, scenario)
  run.toEnd(steps)
  const { holds, outside } = propertySuiteOf(query.protocol, scenario).checkProperty(run.kernel, property as string)
  expect({ holds, outside }, `the replayed counterexample to ${property}`).toEqual({ holds: false })
}
