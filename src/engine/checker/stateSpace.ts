import { isNodeUp } from '../kernel/world.ts'
import type { Protocol } from '../run/protocol.ts'
import { instructionsForAction, type ScenarioRun } from '../run/run.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import { groupEqualActions, ModelCheckerActions } from './checkerScript.ts'
import { MemoryBudget } from './memoryBudget.ts'
import {
  DEFAULT_MODEL_CHECK_BOUNDS,
  type ModelCheckBounds,
  type ModelCheckSpec,
  type SymmetryClasses,
} from './modelCheckSpec.ts'
import { NodeTransitionCache } from './nodeTransitions.ts'
import { StateVectorCodec } from './stateVectorCodec.ts'
import { SuccessorStateGenerator } from './successorGenerator.ts'
import { SymmetryReducer } from './symmetryReducer.ts'

/** The input of a model check. */
export interface ModelCheckQuery<S, M, T, C> {
  readonly protocol: Protocol<S, M, T, C>
  readonly scenario: Scenario
  /**
   * The run, paused at the step where the search starts. The caller must not advance the run, but the model
   * checker may do so to execute the nodes' remaining startup steps.
   */
  readonly run: ScenarioRun<S, M, T, C>
  /** The name of the property to check. By default, all invariants and end conditions are checked. */
  readonly property?: string
  readonly bounds?: Partial<ModelCheckBounds>
  /** Whether each action finishes before the next starts, so that only the order of whole operations varies. */
  readonly settles?: boolean
  /**
   * Whether the protocol's timers were stopped before the search. If so, a liveness property cannot be decided, because
   * the timers might have made it true.
   */
  readonly areTimersStopped?: boolean
  /** Whether to run the reference search, which uses no partial-order reduction and ignores the spec's `reduction`. */
  readonly isPlain?: boolean
  /** Whether to search without ample sets, so that the first counterexample found is a shortest one. */
  readonly skipsAmpleSets?: boolean
  /** Whether to use only the exhaustive search, so that a benchmark can show what the random runs gain. */
  readonly skipsRandomRuns?: boolean
}

/** The states that are reachable from a run, with everything that a search needs to traverse them. */
export interface StateSpace<S, M, T, C> {
  readonly spec: ModelCheckSpec<S, M, T>
  readonly script: ModelCheckerActions
  readonly stateCodec: StateVectorCodec<S, M, T, C>
  readonly successors: SuccessorStateGenerator<S, M, T, C>
  readonly symmetry: SymmetryReducer<S, M, T, C>
}

export function createStateSpace<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  memory = new MemoryBudget(),
): StateSpace<S, M, T, C> {
  const { protocol, scenario, run, settles = false } = query
  const spec = resolveModelCheckSpec(query)
  const { kernel } = run
  // The nodes' startup steps cannot be postponed, so they run before the search or as its first transitions.
  while (run.isIntervening && !(spec.isFullyAsynchronous && run.pendingStartup.length > 0)) run.step()
  const startup = run.pendingStartup.filter((item) => 'node' in item && isNodeUp(kernel, item.node))
  const isSearched = (action: ScenarioAction) =>
    spec.isOrderingOnly?.(action) !== true && spec.reduction?.hasNoEffect?.(action) !== true
  const userActions = spec.isFullyAsynchronous ? run.pendingUserActions.filter(isSearched) : []
  const script = new ModelCheckerActions(
    run.planned.filter(isSearched),
    groupEqualActions(userActions, spec.extraActions ?? []),
    scenario.may ?? [],
    kernel.addresses,
    (action) =>
      Array.from(instructionsForAction(action, protocol, scenario, kernel), (item) =>
        'node' in item ? [item.node] : [],
      ).flat(),
  )
  const nodeTransitions = new NodeTransitionCache(protocol.behavior(scenario), script.addresses, spec, memory)
  const stateCodec = new StateVectorCodec(nodeTransitions, kernel, script, spec, startup)
  return {
    spec,
    script,
    stateCodec,
    successors: new SuccessorStateGenerator(protocol, scenario, spec, script, stateCodec, settles),
    symmetry: new SymmetryReducer(stateCodec, symmetryClassesOf(spec, settles)),
  }
}

/** Returns the lab's model checker settings. Its rules for a smaller search are omitted if `query.isPlain` is set. */
export function resolveModelCheckSpec<S, M, T, C>(
  query: Omit<ModelCheckQuery<S, M, T, C>, 'run'>,
): ModelCheckSpec<S, M, T> {
  const { protocol, scenario, property, bounds, isPlain } = query
  const { reduction, ...spec }: ModelCheckSpec<S, M, T> =
    protocol.checking?.modelCheckSpec?.(scenario, property, { ...DEFAULT_MODEL_CHECK_BOUNDS, ...bounds }) ?? {}
  if (isPlain || reduction === undefined) return spec
  const { canonicalState, isMessageRelevant } = reduction
  return {
    ...spec,
    reduction,
    ...(canonicalState && {
      canonicalState: (state, status) => canonicalState(spec.canonicalState?.(state) ?? state, status),
    }),
    ...(isMessageRelevant && {
      isMessageRelevant: (message, sender, receiver, isDone) =>
        spec.isMessageRelevant?.(message, sender, receiver, isDone) !== false &&
        isMessageRelevant(message, sender, receiver, isDone),
    }),
  }
}

/** Returns the method of partial-order reduction that a search uses, if any. */
export function choosePartialOrderReduction<S, M, T, C>(
  { isPlain, settles, skipsAmpleSets }: Omit<ModelCheckQuery<S, M, T, C>, 'run'>,
  { reduction }: ModelCheckSpec<S, M, T>,
): 'ampleSets' | 'sleepSets' | undefined {
  // If operations run one at a time, a transition is a whole operation, which involves many nodes.
  if (isPlain || settles) return undefined
  return reduction?.ampleSet === undefined || skipsAmpleSets ? 'sleepSets' : 'ampleSets'
}

/** Returns the classes of interchangeable nodes that a search uses. */
export function symmetryClassesOf<S, M, T>(
  { symmetricNodes = [], reduction }: ModelCheckSpec<S, M, T>,
  settles: boolean,
): SymmetryClasses {
  // If operations run one at a time, messages arrive in sending order. The node that is contacted first then differs
  // from the others, so the nodes are not interchangeable.
  const classes = settles ? [] : (reduction?.symmetryClasses ?? [])
  return classes.some((nodes) => nodes.length > 1) ? classes : [symmetricNodes]
}
