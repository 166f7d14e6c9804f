import { propertySuiteOf } from '../run/protocol.ts'
import { ScenarioRun } from '../run/run.ts'
import { type Scenario, toScenarioDocument } from '../scenario/scenario.ts'
import { UserCodeError } from '../scenario/userCodeError.ts'
import { findByName } from '../text/collections.ts'
import { formatCountWithSeparators } from '../text/plural.ts'
import { describeModelCheckAssumptions } from './assumptions.ts'
import { UserCodeErrorDuringModelCheck, UserCodeErrorWithCounterexample } from './codeError.ts'
import {
  describeSourceOfCounterexample,
  formatNoViolationMessage,
  SHORTER_COUNTEREXAMPLE_NOTICE,
} from './formatResult.ts'
import { MemoryLimitError } from './memoryBudget.ts'
import { ModelChecker } from './modelChecker.ts'
import type { ModelCheckResult } from './modelCheckResult.ts'
import { describeModelCheckBounds, type ReportedModelCheckBounds } from './reportedBounds.ts'
import { type ModelCheckQuery, resolveModelCheckSpec } from './stateSpace.ts'
import { convertTraceToScenario } from './traceToScenario.ts'

/** The result of a model check, as the `check` command prints it. */
export interface ModelCheckReport extends ModelCheckResult {
  /** The outcome and the bounds within which it is valid, in one line. */
  readonly summary: string
  readonly bounds: ReportedModelCheckBounds['values']
  /** Describes which runs the search covers and which it omits, one sentence per rule. */
  readonly rules: readonly string[]
  /** A scenario that reproduces the violation event by event, or null if no violation was found. */
  readonly counterexample: ReturnType<typeof toScenarioDocument> | null
}

/** Called often during a search. It may throw a MemoryLimitError to end the search with `bounded`. */
export type ModelCheckProgressListener = (progress: Pick<ModelCheckResult, 'states' | 'depth'>) => void

/**
 * Searches all orders of events until it finds a violation, covers every reachable state, or reaches a limit. Throws a
 * `UserCodeErrorWithCounterexample` if the user's code fails.
 */
export function runModelCheck<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  onProgress?: ModelCheckProgressListener,
): ModelCheckReport {
  const { explored, counterexample = null } = search(query, onProgress)
  const { outcome, ...details } = explored
  const bounds = describeModelCheckBounds(query)
  const finding =
    outcome === 'violated'
      ? `${explored.property} is violated after ${formatCountWithSeparators(explored.depth, 'transition')}. ${describeSourceOfCounterexample(explored)}`
      : formatNoViolationMessage(explored)
  return {
    outcome,
    summary: [finding, bounds.text, ...(explored.warnings ?? []).map((warning) => `Warning: ${warning}`)].join(' '),
    bounds: bounds.values,
    ...details,
    rules: describeModelCheckAssumptions(query),
    counterexample,
  }
}

function search<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  onProgress?: ModelCheckProgressListener,
): { readonly explored: ModelCheckResult; readonly counterexample?: ModelCheckReport['counterexample'] } {
  const start = { states: 0, depth: 0 }
  let checker: ModelChecker<S, M, T, C> | undefined
  const report = () => {
    onProgress?.(checker?.progress ?? start)
    return false
  }
  try {
    checker = new ModelChecker(query, report)
  } catch (error) {
    if (!(error instanceof MemoryLimitError)) throw error
    const { property } = query
    return { explored: { outcome: 'bounded', ...start, ...(property && { property }), limit: 'memory' } }
  }
  let result: ModelCheckResult
  try {
    result = checker.search(report)
  } catch (error) {
    throw error instanceof UserCodeErrorDuringModelCheck ? makeReplayable(query, error) : error
  }
  if (result.outcome !== 'violated') return { explored: result }
  return { explored: result, counterexample: toScenarioDocument(buildCounterexample(query, checker, result)) }
}

function makeReplayable<S, M, T, C>(query: ModelCheckQuery<S, M, T, C>, error: UserCodeErrorDuringModelCheck<M, T>) {
  const { may: _may, beats: _beats, ...scenario } = convertTraceToScenario(query, error.trace).scenario
  const steps = error.trace.transitions
    .filter((transition) => transition.do !== 'start')
    .flatMap((transition) => query.protocol.narration?.describeTransition?.(transition, query.protocol.label) ?? [])
  const summary = `This run of “${scenario.title}” ends with an error in the code.`
  return new UserCodeErrorWithCounterexample(error, steps, toScenarioDocument({ ...scenario, summary, expect: [] }))
}

/**
 * Builds a scenario that reproduces the violation found by the model checker and expects the property to be violated.
 */
function buildCounterexample<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  checker: ModelChecker<S, M, T, C>,
  { property, mayNotBeShortest }: ModelCheckResult,
): Scenario {
  const replay = convertTraceToScenario(query, checker.counterexampleTrace())
  const { may: _may, beats: _beats, ...scenario } = replay.scenario
  // When the counterexample is replayed, events with zero delay still run after its last transition, and may repair the
  // violation. Expectations are checked at the end of a run, so expect a violation only if it lasts until then.
  const endsWithViolation =
    !resolveModelCheckSpec(query).isFullyAsynchronous ||
    isViolatedAtEnd(query, scenario, replay.steps, property as string)
  const found = findByName(propertySuiteOf(query.protocol, query.scenario).properties, property)
  const noun = found?.isEndCondition ? 'end condition' : 'invariant'
  const method = query.settles
    ? 'ran the operations one at a time, in every possible order'
    : 'tried every order of events'
  return {
    ...scenario,
    title: `${scenario.title}: counterexample to “${found?.label}”`.slice(0, 120),
    summary: mayNotBeShortest
      ? `This run of “${scenario.title}” violates the ${noun} “${found?.label}”. ${SHORTER_COUNTEREXAMPLE_NOTICE}`
      : `This is the shortest run of “${scenario.title}” that violates the ${noun} “${found?.label}”. The model checker ${method}.`,
    expect: endsWithViolation ? [{ property: property as string, outcome: 'violated' }] : [],
  }
}

/** Limits the replay after a violation, because events with zero delay could trigger each other forever. */
const MAX_STEPS_AFTER_VIOLATION = 1000

function isViolatedAtEnd<S, M, T, C>(
  { protocol }: ModelCheckQuery<S, M, T, C>,
  scenario: Scenario,
  violationStep: number,
  property: string,
): boolean {
  const run = new ScenarioRun(protocol, scenario)
  try {
    const hasEnded = run.toEnd(violationStep + MAX_STEPS_AFTER_VIOLATION)
    return hasEnded && !propertySuiteOf(protocol, scenario).checkProperty(run.kernel, property).holds
  } catch (error) {
    // An error after the violation does not change the verdict.
    if (error instanceof UserCodeError) return false
    throw error
  }
}
