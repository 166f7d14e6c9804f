import { isSameData } from '../record/difference.ts'
import { propertySuiteOf } from '../run/protocol.ts'
import { type Scenario, type ScenarioAction, toScenarioDocument } from '../scenario/scenario.ts'
import { formatCountWithSeparators } from '../text/plural.ts'
import { formatNoViolationMessage, MAY_NOT_BE_SHORTEST_TEXT } from './formatResult.ts'
import { MemoryLimitError } from './memoryBudget.ts'
import { ModelChecker, type ModelCheckResult } from './modelChecker.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS } from './modelCheckSpec.ts'
import { MAX_RANDOM_CHOICE_OUTCOMES } from './nodeTransitions.ts'
import { describeModelCheckBounds, type ReportedModelCheckBounds } from './reportedBounds.ts'
import { type ModelCheckQuery, reductionMethodOf, resolveModelCheckSpec, symmetryClassesOf } from './stateSpace.ts'
import { convertTraceToScenario } from './traceToScenario.ts'

const REDUCTION_RULES = {
  ampleSets:
    'If the order of some events cannot affect the invariant, the search tries only one order (partial-order reduction with ample sets).',
  sleepSets:
    'If two events at different nodes lead to the same state in either order, the search tries only one order (partial-order reduction with sleep sets).',
} as const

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

/** Searches all orders of events until it finds a violation, covers every reachable state, or reaches a limit. */
export function runModelCheck<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  onProgress?: ModelCheckProgressListener,
): ModelCheckReport {
  const { explored, counterexample = null } = search(query, onProgress)
  const { outcome, ...details } = explored
  const bounds = describeModelCheckBounds(query)
  const finding =
    outcome === 'violated'
      ? `${explored.property} is violated after ${formatCountWithSeparators(explored.depth, 'transition')}.${explored.mayNotBeShortest ? ` ${MAY_NOT_BE_SHORTEST_TEXT}` : ''}`
      : formatNoViolationMessage(explored)
  return {
    outcome,
    summary: `${finding} ${bounds.text}`,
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
  const result = checker.search(report)
  if (result.outcome !== 'violated') return { explored: result }
  return { explored: result, counterexample: toScenarioDocument(buildCounterexample(query, checker, result)) }
}

/**
 * Builds a scenario that reproduces the violation found by the model checker and expects the property to be violated.
 */
function buildCounterexample<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  checker: ModelChecker<S, M, T, C>,
  { property, mayNotBeShortest }: ModelCheckResult,
): Scenario {
  const {
    may: _may,
    beats: _beats,
    ...scenario
  } = convertTraceToScenario(query, checker.counterexampleTrace()).scenario
  const found = propertySuiteOf(query.protocol, query.scenario).properties.find(({ name }) => name === property)
  const method = query.settles
    ? 'ran the operations one at a time, in every possible order'
    : 'tried every order of events'
  return {
    ...scenario,
    title: `${scenario.title}: counterexample to “${found?.label}”`.slice(0, 120),
    summary: mayNotBeShortest
      ? `This run of “${scenario.title}” violates the invariant “${found?.label}”. ${MAY_NOT_BE_SHORTEST_TEXT}`
      : `This is the shortest run of “${scenario.title}” that violates the invariant “${found?.label}”. The model checker ${method}.`,
    expect: [{ property: property as string, outcome: 'violated' }],
  }
}

/** Returns sentences that describe which runs a search covers and which it omits. */
export function describeModelCheckAssumptions<S, M, T, C>(query: Omit<ModelCheckQuery<S, M, T, C>, 'run'>): string[] {
  const { scenario, bounds, settles } = query
  const { may = [] } = scenario
  const spec = resolveModelCheckSpec(query)
  const { rules = [], may: usual, mayDescription, hasUnlimitedRounds } = spec
  const method = reductionMethodOf(query, spec)
  const { losses, duplicates, crashes, timeouts, rounds } = { ...DEFAULT_MODEL_CHECK_BOUNDS, ...bounds }
  const times = (count: number, one: string, many: string) => (count === 1 ? `one ${one}` : `${count} ${many}`)
  const faultLimits = [
    ...(losses > 0 ? [times(losses, 'message is lost', 'messages are lost')] : []),
    ...(duplicates > 0 ? [times(duplicates, 'message is duplicated', 'messages are duplicated')] : []),
    ...(crashes > 0 ? [times(crashes, 'node crashes', 'nodes crash')] : []),
  ]
  return [
    settles
      ? 'Each action finishes before the next one starts, and its messages arrive in the order in which they were sent.'
      : 'Any message in flight may arrive next. A node may start an action whenever it is not waiting for a reply.',
    ...(may.length === 0
      ? []
      : [
          `These actions may happen at any time and any number of times: ${(isSameData(may, usual) && mayDescription) || may.map(describeAction).join(', ')}.`,
        ]),
    timeouts === 0
      ? 'A request times out only when its reply can no longer arrive.'
      : `At most ${times(timeouts, 'timer fires', 'timers fire')} early, for example while the reply to a request is still in flight. Any other request times out only when its reply can no longer arrive.`,
    hasUnlimitedRounds
      ? 'Periodic timers fire any number of times, but only when no message is in flight.'
      : rounds === 0
        ? 'Periodic timers, which start regular work such as heartbeats, never fire.'
        : `Periodic timers fire ${timeouts === 0 ? 'only when no message is in flight, and ' : ''}at most ${rounds === 1 ? 'once' : `${rounds} times`} in total.`,
    faultLimits.length === 0
      ? 'No message is lost and no node crashes, unless the scenario says so.'
      : `At most ${faultLimits.join(', ')}. Messages in flight to a crashed node are lost.`,
    ...(settles === true ? ['If an action cannot finish, the search continues without waiting for it.'] : []),
    'Equivalent states are counted as one. For example, a late reply to a completed operation does not create a new state.',
    ...symmetryClassesOf(spec, settles === true)
      .filter((nodes) => nodes.length > 1)
      .map(
        (nodes) =>
          `Nodes ${nodes.join(', ')} are interchangeable. Two states count as one if they differ only by swapping these nodes.`,
      ),
    ...(method === undefined ? [] : [REDUCTION_RULES[method]]),
    `If a random value, such as a message delay, has more than ${MAX_RANDOM_CHOICE_OUTCOMES} possible outcomes, the search tries only one of them.`,
    ...rules,
  ]
}

/** For example `stabilize (any node)` or `join (node 31)`. */
const describeAction = ({ do: verb, node }: ScenarioAction) =>
  node === undefined ? verb : `${verb} (${node === 'all' ? 'any node' : `node ${node}`})`
