import type { World } from '../kernel/world.ts'
import { propertySuiteOf } from '../run/protocol.ts'
import { UserCodeError } from '../scenario/userCodeError.ts'
import { isNotUndefined, namesOfItems, withoutItems } from '../text/collections.ts'
import type { ModelCheckerActions } from './checkerScript.ts'
import { UserCodeErrorDuringModelCheck } from './codeError.ts'
import { EnabledTransitionFinder, type TakenTransition, type TransitionList } from './enabledTransitions.ts'
import { explainMissingFinalState, isFinalState, NO_FINAL_STATE_WARNING } from './finalStates.ts'
import { LivenessGraph } from './livenessGraph.ts'
import { ESTIMATED_HEAP_BYTES_PER_ITEM, MemoryBudget, MemoryLimitError } from './memoryBudget.ts'
import type { ModelCheckLimitKind, ModelCheckResult, ModelCheckTrace } from './modelCheckResult.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds, type UndecidedLivenessReason } from './modelCheckSpec.ts'
import type { SuccessorState } from './nodeInputs.ts'
import { AmpleSetReducer } from './reduction/ampleSets.ts'
import {
  boundsForShortestTraceSearch,
  createCounterexample,
  type FoundCounterexample,
} from './reduction/counterexample.ts'
import { RandomRunViolationFinder } from './reduction/randomRuns.ts'
import { shortenCounterexamplePath } from './reduction/shortenCounterexamplePath.ts'
import { SleepSetReducer } from './reduction/sleepSets.ts'
import { StateKeyHasher } from './reduction/stateKeyHasher.ts'
import { choosePartialOrderReduction, createStateSpace, type ModelCheckQuery, type StateSpace } from './stateSpace.ts'
import {
  decodeTransition,
  encodeTransition,
  FIRST_ACTION_COUNT_SLOT,
  HISTORY_SLOT,
  type StateVector,
  type TransitionKind,
} from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { StateQueue } from './storage/stateQueue.ts'
import { VisitedStateSet } from './storage/visitedStates.ts'
import type { SuccessorStateGenerator } from './successorGenerator.ts'
import type { SymmetryReducer } from './symmetryReducer.ts'
import { VerdictCache } from './verdictCache.ts'

/**
 * A state whose outgoing transitions are being tried one by one. A state of a large system can have thousands of
 * transitions, so this object stores the progress and lets the search pause between them.
 */
interface Expansion extends TransitionList {
  readonly stateIndex: number
  readonly row: StateVector
  /** Whether the transitions are only an ample set. */
  readonly isReduced: boolean
  tried: number
  isEnd: boolean
  /** The successor state that is being checked right now. It is kept to build the trace if an invariant throws. */
  successor?: SuccessorState
}

/**
 * An explicit-state model checker that runs the same roles as the simulation and the recorder. It tries every order of
 * events breadth first, so the first violation that it finds has a shortest counterexample. With ample sets it skips
 * most orders, so it must shorten the counterexample afterward.
 */
export class ModelChecker<S, M, T, C> {
  readonly #query: ModelCheckQuery<S, M, T, C>
  #bounds: ModelCheckBounds
  readonly #memory: MemoryBudget
  readonly #script: ModelCheckerActions
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #successors: SuccessorStateGenerator<S, M, T, C>
  readonly #symmetry: SymmetryReducer<S, M, T, C>
  readonly #keys: StateKeyHasher<S, M, T, C>
  readonly #enabled: EnabledTransitionFinder<S, M, T, C>
  readonly #space: StateSpace<S, M, T, C>
  readonly #sleep: SleepSetReducer<S, M, T, C> | undefined
  readonly #probe: RandomRunViolationFinder<S, M, T, C> | undefined
  readonly #ample: AmpleSetReducer<S, M, T, C> | undefined
  /**
   * The cycle proviso: every state must lead to a fully expanded state, or else a cycle of ample sets could postpone a
   * transition forever. In this graph, the status `true` means "fully expanded".
   */
  readonly #proviso = new LivenessGraph()
  /** The states that break the cycle proviso and are waiting for their full expansion. */
  #toExpandFully: number[] = []
  /** Called with each state in which a run ends. If it is set, the search follows every run to its end. */
  onTerminalState: ((world: World<S>) => void) | undefined
  readonly #seen: VisitedStateSet
  /** The states whose successors have not been computed yet, in the order in which they were found. */
  readonly #queue: StateQueue
  #nextToExpand = 0
  #expansion: Expansion | undefined
  /**
   * Whether some run was cut short: it still had work to do, but had used up the allowed number of periodic timer
   * events.
   */
  #isLimitedByTimers = false
  #hasReachedTimeoutLimit = false
  #depth = 0
  #levelEnd = 1
  /** The violation found, if any. `place` is the index of the violating state, or the path of a random run to it. */
  #violation: { readonly place: number | readonly TakenTransition[]; readonly property: string } | undefined
  /** The best counterexample so far. It is set as soon as the violation is known. */
  #counterexample: FoundCounterexample<M, T> | undefined
  #shortening: Iterator<void> | undefined
  readonly #verdicts: VerdictCache<S, M, T, C>
  /** Defined if the search checks end conditions. */
  readonly #endVerdicts: VerdictCache<S, M, T, C> | undefined
  /** Defined if the property is a liveness property. */
  readonly #liveness: LivenessGraph | undefined
  /** Maps a state's index to the reason why the search cannot tell whether the liveness property stays false there. */
  readonly #livenessLimits = new Map<number, UndecidedLivenessReason>()
  /** The number of visited states in which some node has not started yet. Results do not count these states. */
  #startupStates = 0
  #wasFalse = false
  /** The `eventually` properties that no state has decided yet. The search must not report that they hold. */
  #unchecked: readonly string[]
  /** Why the liveness property was undecided in the latest state, such as "no job yet". */
  #undecidedReason: string | undefined
  #isOutOfMemory = false
  /** The argument of the latest call of `search`. */
  #shouldPause: (() => boolean) | undefined

  /**
   * Throws a MemoryLimitError if the first state alone exceeds the memory limit.
   *
   * @param onWork called often, also during construction. It may throw a MemoryLimitError to end the search.
   * @param sharedSpace the state space of an earlier search with the same query. This search reuses its cached handler
   * results and its memory budget.
   */
  constructor(query: ModelCheckQuery<S, M, T, C>, onWork?: () => void, sharedSpace?: StateSpace<S, M, T, C>) {
    const { protocol, scenario, property, bounds } = query
    const checked = propertySuiteOf(protocol, scenario).properties.filter(({ name, kind, isEndCondition }) =>
      property === undefined ? kind === 'always' || isEndCondition : name === property,
    )
    if (checked.length === 0) throw new Error(`Unknown invariant: ${property}`)
    const endConditions = checked.filter(({ isEndCondition }) => isEndCondition)
    const properties = withoutItems(checked, endConditions)
    this.#unchecked = namesOfItems(endConditions)
    this.#query = query
    this.#bounds = { ...DEFAULT_MODEL_CHECK_BOUNDS, ...bounds }
    this.#memory = sharedSpace?.stateCodec.nodeTransitions.memory ?? new MemoryBudget(this.#bounds.memory, onWork)
    this.#seen = new VisitedStateSet(this.#memory)
    this.#queue = new StateQueue(this.#memory)
    const space = sharedSpace ?? createStateSpace(query, this.#memory)
    const { spec, script, stateCodec, successors, symmetry } = space
    this.#script = script
    this.#stateCodec = stateCodec
    this.#successors = successors
    this.#symmetry = symmetry
    this.#verdicts = new VerdictCache(query, properties, stateCodec, this.#memory)
    if (endConditions.length > 0) this.#endVerdicts = new VerdictCache(query, endConditions, stateCodec, this.#memory)
    this.#enabled = new EnabledTransitionFinder(space, this.#bounds, query.settles === true)
    this.#space = space
    this.#keys = new StateKeyHasher(space, this.#enabled)
    const method = choosePartialOrderReduction(query, spec)
    if (method === 'ampleSets') this.#ample = new AmpleSetReducer(space, this.#enabled, this.#verdicts)
    if (method === 'sleepSets') this.#sleep = new SleepSetReducer(space, this.#memory)
    if (spec.reduction?.triesRandomRuns && method !== undefined && !query.skipsAmpleSets && !query.skipsRandomRuns)
      this.#probe = new RandomRunViolationFinder(space, this.#enabled, this.#ample)
    if (properties.some(({ kind, alwaysIn }) => kind === 'eventually' && alwaysIn?.(scenario.config) !== true)) {
      this.#liveness = new LivenessGraph()
      this.#unchecked = namesOfItems(properties)
      this.#isLimitedByTimers = query.areTimersStopped === true
      // Also check the states in the middle of an operation. The page shows these states, so the result must report if
      // the property is temporarily false in one of them.
      successors.onIntermediate = (row) => {
        this.#wasFalse ||= this.#verdicts.findFalse(row) !== null
      }
    }
    this.#add(this.#stateCodec.start, -1, 0)
  }

  get progress(): Pick<ModelCheckResult, 'states' | 'depth'> {
    return { states: this.#seen.size - this.#startupStates, depth: this.#depth }
  }

  /**
   * Searches until there is an outcome, or until `shouldPause` returns true. `shouldPause` is called after each
   * transition. Throws a `UserCodeErrorDuringModelCheck` if the user's code fails before a violation is found.
   */
  search(shouldPause?: () => boolean): ModelCheckResult {
    if (this.#isOutOfMemory) return this.#result('bounded', 'memory')
    this.#shouldPause = shouldPause
    try {
      return this.#search(shouldPause)
    } catch (error) {
      if (!(error instanceof MemoryLimitError || error instanceof UserCodeError)) throw error
      // A violation was already found. The error only interrupted the search for a shorter counterexample.
      if (this.#counterexample !== undefined) return this.#result('violated')
      if (error instanceof UserCodeError) throw this.#withTrace(error)
      this.#isOutOfMemory = true
      return this.#result('bounded', 'memory')
    }
  }

  #search(shouldPause?: () => boolean): ModelCheckResult {
    while (this.#violation === undefined) {
      if (this.#expansion !== undefined) {
        this.#tryNext(this.#expansion)
        if (this.#violation === undefined && shouldPause?.()) return this.#result('unfinished')
        continue
      }
      if (this.#queue.isEmpty) {
        if (this.#enforceCycleProviso()) continue
        const result = this.#conclude()
        if (result !== undefined) return result
        continue
      }
      if (this.#probe?.isDue(this.#seen.size, this.#bounds.states)) {
        const found = this.#probe.run((row, isEnd) => this.#findViolation(row, isEnd), this.#bounds.depth)
        if (found !== undefined) this.#setViolation(found.path, found.property)
        else if (shouldPause?.()) return this.#result('unfinished')
        continue
      }
      if (this.#nextToExpand === this.#levelEnd) {
        this.#depth++
        this.#levelEnd = this.#seen.size
      }
      if (this.#depth >= this.#bounds.depth) return this.#result('bounded', 'depth')
      if (this.#seen.size >= this.#bounds.states) return this.#result('bounded', 'states')
      this.#expansion = this.#beginExpansion(this.#queue.shift(), this.#nextToExpand++)
    }
    this.#shortening ??= this.#shorten(this.#violation.place, this.#violation.property)
    while (!this.#shortening.next().done) if (shouldPause?.()) return this.#result('unfinished')
    return this.#result('violated')
  }

  /** Wraps an error in the user's code together with the transitions that led to it, so that it can be replayed. */
  #withTrace(error: UserCodeError): UserCodeErrorDuringModelCheck<M, T> {
    const expansion = this.#expansion
    const path = expansion ? this.#pathTo(expansion.stateIndex) : [...(this.#probe?.path ?? [])]
    const attempt = expansion
      ? {
          row: expansion.row,
          kind: expansion.kinds[expansion.tried - 1] as TransitionKind,
          target: expansion.targets[expansion.tried - 1] as number,
        }
      : this.#probe?.attempt
    // Find the random choices that led to the error. If an invariant threw, the successor state holds them. If a
    // handler threw, there is no successor state, so use the choices of the latest handler call.
    const choices = expansion?.successor?.choices ?? this.#stateCodec.nodeTransitions.latestChoices
    if (attempt !== undefined) path.push({ ...attempt, next: { row: attempt.row, choices } })
    return new UserCodeErrorDuringModelCheck(error, createCounterexample(this.#space, path, '', false).trace)
  }

  /** Sets the counterexample, and makes it as short as a limited amount of work allows. Yields to allow a pause. */
  *#shorten(place: number | readonly TakenTransition[], property: string): Generator<void> {
    const path = typeof place === 'number' ? this.#pathTo(place) : place
    const isShortest = (this.#ample === undefined && typeof place === 'number') || path.length === 0
    this.#counterexample = createCounterexample(this.#space, path, property, isShortest)
    if (isShortest) return
    let shortest = path
    // Shortening removes transitions and checks whether the path still reaches a violating state. That does not work
    // for a liveness property, because one state cannot show that the property stays false.
    const isSafety = this.#liveness === undefined
    if (isSafety) {
      const isViolation = (row: StateVector) => this.#findFalse(row) === property
      for (shortest of shortenCounterexamplePath(path, this.#space, this.#enabled, isViolation)) yield
      this.#counterexample = createCounterexample(this.#space, shortest, property, false)
    }
    // Only a shorter counterexample is an improvement, so the second search can skip its last and largest level. The
    // exception is a random run, whose order of events is harder to follow than that of a breadth-first search.
    const maxDepth = isSafety && typeof place === 'number' ? shortest.length - 1 : undefined
    const bounds = boundsForShortestTraceSearch(this.#bounds, maxDepth)
    this.#memory.setLimit(bounds.memory)
    const exact = new ModelChecker({ ...this.#query, bounds, skipsAmpleSets: true }, undefined, this.#space)
    let result = exact.search(this.#shouldPause)
    for (; result.outcome === 'unfinished'; result = exact.search(this.#shouldPause)) yield
    this.#memory.removeLimit()
    if (exact.#counterexample !== undefined) {
      this.#counterexample = exact.#counterexample
      this.#violation = exact.#violation
      return
    }
    // The search without ample sets found no violation within `result.depth` transitions. So no counterexample can be
    // shorter than `result.depth + 1` transitions.
    if (isSafety && shortest.length <= result.depth + 1)
      this.#counterexample = createCounterexample(this.#space, shortest, property, true)
  }

  /** Starts the full expansion of a state that breaks the cycle proviso. Returns false if there is no such state. */
  #enforceCycleProviso(): boolean {
    if (this.#toExpandFully.length === 0) this.#toExpandFully = this.#proviso.findTrapped(['true'])
    const stateIndex = this.#toExpandFully.pop()
    if (stateIndex === undefined) return false
    this.#proviso.setStatus(stateIndex, 'true')
    const row = this.#pathTo(stateIndex).at(-1)?.next.row ?? this.#stateCodec.start
    const { kinds, targets } = this.#enabled.all(row)
    this.#expansion = { stateIndex, row, kinds, targets, isReduced: false, tried: 0, isEnd: true }
    return true
  }

  /**
   * Called once every reachable state has been expanded. Returns the result, or undefined if its final check finds a
   * violation.
   */
  #conclude(): ModelCheckResult | undefined {
    if (this.#successors.hasUnfinishedAction) return this.#result('bounded', 'settling')
    if (this.#stateCodec.nodeTransitions.hasUntriedChoices) return this.#result('bounded', 'choices')
    if (this.#liveness === undefined) return this.#resultWithoutViolation()
    const [trapped] = this.#liveness.findTrapped(['true', 'waiting'])
    if (trapped !== undefined) {
      this.#setViolation(trapped, this.#query.property as string)
      return undefined
    }
    const undecided = this.#liveness.findTrapped(['true'])
    const limit = undecided.map((state) => this.#livenessLimits.get(state)).find(isNotUndefined)
    if (limit !== undefined) return this.#result('bounded', limit)
    this.#isLimitedByTimers ||= undecided.length > 0
    return this.#isLimitedByTimers ? this.#result('bounded', 'timers') : this.#resultWithoutViolation()
  }

  #resultWithoutViolation(): ModelCheckResult {
    if (this.#unchecked.length === 0) return this.#result('holds')
    const reason = this.#liveness
      ? `no run reaches a state in which it can be checked: ${this.#undecidedReason}`
      : explainMissingFinalState(this.#hasReachedTimeoutLimit)
    return { ...this.#result('bounded', 'unchecked'), undecided: { properties: this.#unchecked, reason } }
  }

  /** Raises the depth and state limits, so that the search can resume where it stopped. */
  raiseLimits(bounds: Pick<ModelCheckBounds, 'depth' | 'states'>): void {
    this.#bounds = { ...this.#bounds, ...bounds }
  }

  /** Returns the trace to a state that violates the property. It is empty unless the outcome is `violated`. */
  counterexampleTrace(): ModelCheckTrace<M, T> {
    return this.#counterexample?.trace ?? { transitions: [], choices: [], addresses: this.#script.addresses }
  }

  /** Replays the transitions that first led to a visited state. */
  #pathTo(stateIndex: number): TakenTransition[] {
    const path: TakenTransition[] = []
    let row = this.#stateCodec.start
    for (const event of this.#seen.pathTo(stateIndex)) {
      const { kind, branch, target } = decodeTransition(event)
      const next = this.#successors.after(row, kind, target)[branch] as SuccessorState
      path.push({ row, kind, target, next })
      row = this.#ample?.runChain(next.row, path) ?? next.row
    }
    return path
  }

  #result(outcome: ModelCheckResult['outcome'], limit?: ModelCheckLimitKind): ModelCheckResult {
    const { states } = this.progress
    const isExhausted = outcome === 'holds' || limit === 'unchecked'
    const found = outcome === 'unfinished' ? [] : this.#findWarnings(isExhausted)
    const warnings = found.length > 0 && { warnings: found }
    if (outcome === 'violated' && this.#counterexample)
      return {
        outcome,
        states,
        ...this.#counterexample.details,
        ...(typeof this.#violation?.place !== 'number' && { foundByRandomRun: true }),
        ...warnings,
      }
    const { property } = this.#query
    const isComplete = isExhausted || limit === 'timers'
    return {
      outcome,
      ...this.progress,
      ...(property !== undefined && { property }),
      ...(isComplete && this.#isLimitedByTimers && { waitsForTimers: true }),
      ...(isComplete && this.#hasReachedTimeoutLimit && { reachedTimeoutLimit: true }),
      ...(limit !== undefined && { limit }),
      ...(limit === 'states' && this.#probe?.deepRuns && { randomRuns: this.#probe.deepRuns }),
      ...(this.#wasFalse && { temporarilyFalse: true }),
      ...warnings,
    }
  }

  #findWarnings(holds: boolean): readonly string[] {
    const { nodeTransitions, start, nodesAt } = this.#stateCodec
    const statesByNode = (holds ? nodeTransitions.snapshotsByNode : []).map((snapshots, node) =>
      [start[nodesAt + node] as number, ...snapshots].map((id) => nodeTransitions.snapshots.get(id).state as S),
    )
    const isUnchecked = holds && this.#endVerdicts !== undefined && this.#unchecked.length > 0
    return [
      ...(isUnchecked ? [NO_FINAL_STATE_WARNING] : []),
      ...(this.#space.spec.findWarnings?.({ holds, statesByNode }) ?? []),
    ]
  }

  /**
   * Returns the name of the property that this state violates, or null. A liveness property is violated only if the run
   * ends in this state.
   */
  #findViolation(row: StateVector, isEnd: boolean): string | null {
    const isFinal = this.#liveness === undefined || (isEnd && !this.#query.areTimersStopped && !this.#needsTimers(row))
    return isFinal ? this.#findFalse(row) : null
  }

  /** Returns the name of a property that is false in a state, or null. An end condition counts only in a final state. */
  #findFalse(row: StateVector): string | null {
    const falseProperty = this.#verdicts.findFalse(row)
    if (falseProperty !== null || this.#endVerdicts === undefined) return falseProperty
    if (!isFinalState(this.#space, row)) return null
    this.#unchecked = []
    return this.#endVerdicts.findFalse(row)
  }

  #setViolation(place: number | readonly TakenTransition[], property: string): void {
    this.#violation ??= { place, property }
    this.#memory.removeLimit()
  }

  /** Adds a state if it is new, and returns its index among the visited states. */
  #add(row: StateVector, before: number, event: number): number {
    const { size } = this.#seen
    const stateIndex = this.#seen.add(this.#keys.hashOf(row) ?? this.#symmetry.hashOf(row), before, event)
    if (stateIndex < size) return stateIndex
    this.#queue.push(row)
    if (this.#stateCodec.startupStepsLeft(row) > 0) this.#startupStates++
    if (this.#ample !== undefined) {
      this.#proviso.addState('true')
      this.#memory.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.edge)
    }
    this.#sleep?.addState()
    this.#hasReachedTimeoutLimit ||= this.#hasBlockedTimeout(row)
    const falseProperty = this.#findFalse(row)
    if (falseProperty === null) this.#addStateWithoutViolation(row)
    else if (this.#liveness === undefined) this.#setViolation(stateIndex, falseProperty)
    else {
      this.#wasFalse = true
      const limit = this.#space.spec.findLivenessLimit?.(this.#stateCodec.worldOf(row))
      const isWaiting = limit !== undefined || this.#query.areTimersStopped || this.#needsTimers(row)
      this.#liveness.addState(isWaiting ? 'waiting' : 'false')
      if (limit !== undefined) {
        this.#livenessLimits.set(stateIndex, limit)
        this.#memory.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.edge)
      }
    }
    return stateIndex
  }

  #addStateWithoutViolation(row: StateVector): void {
    if (this.#liveness === undefined) return
    this.#liveness.addState('true')
    const [property] = this.#unchecked
    if (property === undefined) return
    const suite = propertySuiteOf(this.#query.protocol, this.#query.scenario)
    const { isUndecided, isVacuous, outside } = suite.checkProperty(this.#stateCodec.worldOf(row), property)
    // As in a scenario's `expect`, a property with nothing to check counts as true.
    if (isUndecided && !isVacuous) this.#undecidedReason = outside
    else this.#unchecked = []
  }

  #beginExpansion(row: StateVector, stateIndex: number): Expansion | undefined {
    if (this.onTerminalState === undefined && this.#isDecided(row, stateIndex)) return undefined
    const ample = this.#ample?.select(row)
    if (ample !== undefined) this.#proviso.setStatus(stateIndex, 'false')
    const enabled = ample ?? this.#ample?.allWithEffect(row) ?? this.#enabled.all(row)
    // The liveness graph needs every transition that leaves a state in which the property is false.
    const maySkip = this.#liveness === undefined || this.#liveness.statusOf(stateIndex) === 'true'
    const { kinds, targets } = this.#sleep?.beginExpansion(stateIndex, enabled, maySkip) ?? enabled
    const isEnd = ample === undefined && kinds.length === enabled.kinds.length
    return { stateIndex, row, kinds, targets, isReduced: ample !== undefined, tried: 0, isEnd }
  }

  /** Whether the properties hold in this state and in every later state. */
  #isDecided(row: StateVector, stateIndex: number): boolean {
    // No later transition can change the results of operations that have returned.
    if (this.#endVerdicts === undefined && this.#verdicts.holdsByHistory(row) && this.#isAllAnswered(row)) return true
    if (this.#liveness !== undefined && this.#liveness.statusOf(stateIndex) !== 'true') return false
    return this.#space.spec.reduction?.isDecided?.(this.#stateCodec.worldOf(row)) === true
  }

  #tryNext(expansion: Expansion): void {
    const { stateIndex, row, kinds, targets } = expansion
    const kind = kinds[expansion.tried]
    if (kind === undefined) return this.#endExpansion(expansion)
    const target = targets[expansion.tried++] as number
    expansion.successor = undefined
    this.#sleep?.beginTransition(row, kind, target)
    const successors = this.#successors.after(row, kind, target)
    for (let branch = 0; branch < successors.length; branch++) {
      expansion.successor = successors[branch] as SuccessorState
      const successor = expansion.successor.row
      const chainEnd = this.#ample?.runChain(successor) ?? successor
      const next = this.#add(chainEnd, stateIndex, encodeTransition(kind, branch, target))
      // The cycle proviso must not rely on an edge that loses or duplicates a message. A run may reach its limit on
      // these faults through other messages, and the edge is then disabled.
      if (expansion.isReduced && kind !== 'drop' && kind !== 'duplicate') {
        this.#proviso.addEdge(stateIndex, next)
        this.#memory.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.edge)
      }
      // A state still counts as terminal if its only transitions are crashes or lead back to the same state.
      if ((next === stateIndex && chainEnd === successor) || kind === 'crash') continue
      expansion.isEnd = false
      if (this.#liveness === undefined || this.#liveness.statusOf(stateIndex) === 'true') continue
      this.#liveness.addEdge(stateIndex, next)
      this.#memory.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.edge)
    }
  }

  #endExpansion({ stateIndex, row, isEnd }: Expansion): void {
    this.#expansion = undefined
    if (!isEnd) return
    this.onTerminalState?.(this.#stateCodec.worldOf(row))
    // A liveness property must hold in every terminal state.
    if (this.#liveness?.statusOf(stateIndex) === 'false') this.#setViolation(stateIndex, this.#query.property as string)
    else this.#isLimitedByTimers ||= this.#needsTimers(row)
  }

  /**
   * Whether the state has unfinished work that needs periodic timers, although the allowed number of periodic timer
   * events is used up.
   */
  #needsTimers(row: StateVector): boolean {
    const isStopped =
      this.#stateCodec.timersOf(row).periodic.length > 0 && this.#enabled.budgetLeft(row, 'rounds') === 0
    return isStopped && this.#query.protocol.progress?.hasUnfinishedWork?.(this.#stateCodec.worldOf(row)) === true
  }

  /** Whether a timer is set, but can never fire because the run has used up its timeouts. */
  #hasBlockedTimeout(row: StateVector): boolean {
    if (!this.#space.spec.isFullyAsynchronous || this.#enabled.budgetLeft(row, 'timeouts') > 0) return false
    return this.#stateCodec.timersOf(row).timeout.length > 0
  }

  #isAllAnswered(row: StateVector): boolean {
    const { operations } = this.#stateCodec.histories.get(row[HISTORY_SLOT] as number)
    return (
      this.#script.may.length === 0 &&
      this.#script.parts.every(({ actions }, part) => row[FIRST_ACTION_COUNT_SLOT + part] === actions.length) &&
      operations.length > 0 &&
      operations.every(({ returned_us }) => returned_us !== undefined)
    )
  }
}
