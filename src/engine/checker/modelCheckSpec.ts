import type { Address, OperationId } from '../kernel/role.ts'
import type { NodeStatus, RunningWorld, UserOperation, World } from '../kernel/world.ts'
import type { ScenarioAction } from '../scenario/scenario.ts'

/**
 * Determines when a timer may fire in the model checker, which has no clock.
 *
 * A `work` timer may fire at any time.
 *
 * A `timeout` fires only when no message is in flight and no work timer is pending, so the awaited reply can no longer
 * arrive.
 *
 * A `periodic` timer fires a limited number of times, and only when no message is in flight and no timeout is pending.
 *
 * A `watch` timer is a failure detector. It has the same conditions as a periodic timer, but no limit. All watch timers
 * fire together, and their heartbeats are delivered before any other event.
 *
 * A `timeout`, `periodic` or `watch` timer may also fire before its conditions are met. The bound `timeouts` limits how
 * often this happens.
 *
 * A `never` timer is ignored, such as a failure detector for a node that cannot fail.
 */
export type TimerCategory = 'work' | 'timeout' | 'periodic' | 'watch' | 'never'

/**
 * Why a search cannot tell whether a liveness property stays false. `user` means that a node waits for the user's
 * decision. `approximation` means that the search has merged this state with others that may behave differently.
 */
export type UndecidedLivenessReason = 'user' | 'approximation'

/** A protocol's settings for the model checker. They select the relevant transitions and merge equivalent states. */
export interface ModelCheckSpec<S, M, T, Action extends ScenarioAction = ScenarioAction> {
  /**
   * True for arbitrary code, such as a protocol that the user wrote. The search then makes no simplifying assumptions:
   *
   * - The nodes' startup steps are part of the search, and every outcome of a random choice is tried.
   * - Any timeout may fire at any time, and each one counts against the bound `timeouts`.
   * - A crashed node may recover at any time.
   * - A message in flight can outlast a crash of its receiver or a network partition.
   * - A message that a node sends to itself can be delayed, lost and duplicated like any other.
   * - Each remaining user action (one with `at_step`) may happen once, at any time.
   * - A scripted action may be skipped while its preconditions are false.
   */
  readonly isFullyAsynchronous?: boolean
  /**
   * Whether the messages from one node to another arrive in sending order. If so, the spec must not use ample sets or
   * symmetry reduction.
   */
  readonly isFifo?: boolean
  /**
   * Whether a message can arrive at a crashed or unreachable node, and be lost there. Otherwise it stays in flight,
   * which is the same for an invariant, but not for an end condition.
   */
  readonly losesUndeliverableMessages?: boolean
  /** Actions that the search tries at any time, once for each entry, in addition to the scenario's actions. */
  readonly extraActions?: readonly Action[]
  /**
   * Returns the category of a timer. By default, a timer that was set as "foreground" (such as a request timeout) is a
   * `timeout`, and one set as "background" (such as a heartbeat) is `periodic`.
   */
  classifyTimer?(timer: T): TimerCategory
  /**
   * Whether a message is a heartbeat of a failure detector. The model checker delivers heartbeats right after the
   * failure detector timers (category `watch`) fire.
   */
  isHeartbeat?(message: M): boolean
  /**
   * Whether a message is delivered at once, because it only confirms what the receiver expects and its timing is
   * irrelevant.
   */
  arrivesImmediately?(message: M): boolean
  /**
   * Whether delivering a message can still have an effect. Irrelevant messages are removed from the state. `isDone`
   * reports whether an operation has returned.
   */
  isMessageRelevant?(message: M, sender: S, receiver: S, isDone: (operation: OperationId) => boolean): boolean
  /** Returns the node's state without data that no longer matters, such as operations that have returned. */
  canonicalState?(state: S, status?: NodeStatus | 'absent'): S
  /**
   * Returns a key that describes the nodes and timers of a state, or undefined for no key. It is called only if no
   * message is in flight. States with equal keys count as one. No handler ever runs on a key, so the key may renumber
   * IDs that several nodes share, which `canonicalState` must not do.
   */
  stateKey?(context: AmpleSetContext<S, M, T, Action>): string | undefined
  /** Whether periodic timers may fire any number of times. If so, the search ignores their usual limit, `rounds`. */
  readonly hasUnlimitedRounds?: boolean
  /**
   * Called for a state in which a liveness property is false. If the real system could make the property true in a way
   * that the search does not model, returns the reason. Such a state never counts as a violation.
   */
  findLivenessLimit?(world: World<S>): UndecidedLivenessReason | undefined
  /** Returns the part of a completed operation that matters to the property. By default, the whole result matters. */
  relevantResult?(operation: UserOperation, history: readonly UserOperation[]): unknown
  /** Whether the property depends only on node states, so the history of user operations is not tracked. */
  readonly ignoresOperations?: boolean
  /** Interchangeable nodes. Two states count as one if they differ only by a permutation of these nodes. */
  readonly symmetricNodes?: readonly Address[]
  /** Whether an unscripted action, such as a crash, may be tried in this state. By default, every action may. */
  allows?(action: Action, world: World<S>): boolean
  /**
   * Whether the only purpose of a scenario action is to force a certain order of events. The search omits such actions,
   * because it tries every order anyway.
   */
  isOrderingOnly?(action: Action): boolean
  /** Actions that the search may try at any time, such as maintenance. A scenario can override this default list. */
  readonly may?: readonly Action[]
  /** A short description of `may`, for lists that are too long to show. */
  readonly mayDescription?: string
  /**
   * An action that stops the protocol's timers. It runs before the search, and all messages in flight are then
   * delivered. The search starts from the resulting state.
   */
  readonly first?: Action
  /**
   * Whether each operation finishes before the next starts, so that only the order of whole operations varies. This
   * default is ignored if the scenario lists its own extra actions for the model checker (`Scenario.may`).
   */
  readonly settles?: boolean
  /**
   * The noun that results use for one whole operation, such as "turn". If it is given, results report the length of a
   * trace in operations instead of steps.
   */
  readonly move?: string
  /**
   * Extra limits of this protocol, such as the number of Raft terms. This list is only for reporting; the `allows`
   * method must enforce the limits. `name` is the field name in results, and `unit` is a singular noun such as "term".
   */
  readonly ownBounds?: readonly { readonly name: string; readonly value: number; readonly unit: string }[]
  /**
   * Further assumptions of the search, a few words each. They are appended to the sentence "The search assumes …" in
   * every result.
   */
  readonly restrictions?: readonly string[]
  /** Further rules about which runs the search covers or omits, one sentence each. */
  readonly rules?: readonly string[]
  /** Returns warnings that the search's result may prove less than it seems to, one or two sentences each. */
  findWarnings?(coverage: ExploredNodeStates<S>): readonly string[]
  /** Rules that make the search smaller without changing its verdict. A search with `--plain` ignores them. */
  readonly reduction?: StateSpaceReductionRules<S, M, T, Action>
}

/** The part of the state space that a search has seen. */
export interface ExploredNodeStates<S> {
  /** Whether the search has finished without a violation. */
  readonly holds: boolean
  /** The different states of each node, in the order of the nodes. It is empty unless `holds` is true. */
  readonly statesByNode: readonly (readonly S[])[]
}

/** A lab's rules for making a search smaller. Tests check that each rule leaves the search's verdict unchanged. */
export interface StateSpaceReductionRules<S, M, T, Action extends ScenarioAction = ScenarioAction> {
  /**
   * Returns an ample set (Peled, 1993): some of the context's messages and `work` timers, which the search then tries
   * instead of all enabled transitions. Returns undefined if all transitions must be tried. The lab guarantees:
   *
   * - Independence: every transition that can happen before the first event of the set commutes with each event of the
   *   set, and neither disables the other. This includes future messages, actions, crashes and early timeouts. A set
   *   that contains only timers must also commute with periodic timers and failure detectors. Its timers may send a
   *   message, and a message in flight disables periodic timers and failure detectors.
   * - Invisibility: no event of the set changes whether the property holds.
   *
   * If an event sends messages that arrive immediately, their deliveries count as part of that event.
   *
   * The model checker itself adds the transitions that lose or duplicate the set's messages. It also ensures that no
   * transition is postponed forever (the cycle proviso).
   */
  ampleSet?(context: AmpleSetContext<S, M, T, Action>): readonly (PendingMessage<M> | PendingTimer<T>)[] | undefined
  /**
   * True if the ample sets break the invisibility condition above, but the lab can show in another way that no
   * violation is missed. The search then checks the property after every event.
   */
  readonly hasVisibleAmpleEvents?: boolean
  /** Overrides `ModelCheckSpec.stateKey` for the states for which this function returns a key. */
  readonly stateKey?: ModelCheckSpec<S, M, T, Action>['stateKey']
  /** Whether firing the failure detectors would lead to an equivalent state. The search then skips them. */
  areFailureDetectorsIdle?(context: AmpleSetContext<S, M, T, Action>): boolean
  /** Removes more irrelevant data from a node's state, after `ModelCheckSpec.canonicalState` has run. */
  readonly canonicalState?: ModelCheckSpec<S, M, T>['canonicalState']
  /** A message is removed if this function or the spec's own `isMessageRelevant` returns false. */
  readonly isMessageRelevant?: ModelCheckSpec<S, M, T>['isMessageRelevant']
  /** Replaces the spec's own `symmetricNodes`. Only the nodes of the same class are interchangeable. */
  readonly symmetryClasses?: SymmetryClasses
  /**
   * If true, the search neither delivers nor loses a message while the receiver would ignore it. The message stays in
   * flight instead. This is valid only if a message in flight affects nothing else: the invariants read only node
   * states, timers do not wait for messages, and channels are not FIFO.
   */
  readonly postponesIgnoredMessages?: boolean
  /** Whether a large search also follows random runs, which find long counterexamples much sooner. */
  readonly triesRandomRuns?: boolean
  /**
   * Whether the search can omit a scenario action and still cover the same runs. Examples are an action
   * that delays a message, and an action that the search may already try at any time.
   */
  hasNoEffect?(action: Action): boolean
  /** Replaces the spec's own `relevantResult`. */
  readonly relevantResult?: ModelCheckSpec<S, M, T>['relevantResult']
  /** Whether the property can still depend on the fact that `earlier` returned before `later` started. */
  readonly isOrderRelevant?: (earlier: UserOperation, later: UserOperation) => boolean
  /** Whether the property, which holds in this state, also holds in every later state. The search stops there. */
  isDecided?(world: RunningWorld<S>): boolean
}

/** A message in flight. Equal messages are the same object throughout a search. */
export interface PendingMessage<M> {
  readonly id: number
  readonly from: Address
  readonly to: Address
  readonly message: M
  /** Whether the message was in flight when the search began. */
  readonly isInitial: boolean
}

/** A timer that has not fired yet. Equal timers are the same object throughout a search. */
export interface PendingTimer<T> {
  readonly id: number
  readonly node: Address
  readonly timer: T
  readonly category: TimerCategory
}

/** The state for which a lab chooses an ample set. The fields are computed only when they are read. */
export interface AmpleSetContext<S, M, T, Action extends ScenarioAction = ScenarioAction> {
  readonly world: RunningWorld<S>
  /** A message that is in flight twice is listed twice. */
  readonly messages: readonly PendingMessage<M>[]
  /** The pending `work` timers. */
  readonly timers: readonly PendingTimer<T>[]
  /** The pending timeouts, periodic timers and failure detectors. They cannot be part of an ample set. */
  readonly otherTimers: readonly PendingTimer<T>[]
  /** The actions that can still start: the remaining scripted actions, and those that may happen at any time. */
  readonly actions: readonly Action[]
  /** How many more faults and timer events of each kind the bounds allow. */
  readonly faultsLeft: FaultBounds
}

export type FaultBounds = Pick<ModelCheckBounds, 'losses' | 'duplicates' | 'crashes' | 'rounds' | 'timeouts'>

/** The limits of a model checker search. */
export interface ModelCheckBounds {
  /** The maximum number of transitions on one path. */
  readonly depth: number
  readonly states: number
  /** The memory that the search may retain, in MB. */
  readonly memory: number
  /** The maximum number of lost messages in one run. */
  readonly losses: number
  readonly duplicates: number
  readonly crashes: number
  /**
   * The maximum number of timers that fire early, for example while messages are in flight. In a fully asynchronous
   * search, every timeout counts.
   */
  readonly timeouts: number
  /** The maximum total number of periodic timer events. */
  readonly rounds: number
  /** How often each command of a user's protocol may run at each node. Other labs have no such bound. */
  readonly repeats?: number
}

export const DEFAULT_MODEL_CHECK_BOUNDS: ModelCheckBounds = {
  depth: 10_000,
  states: 1_000_000,
  memory: 2048,
  losses: 0,
  duplicates: 0,
  crashes: 0,
  rounds: 0,
  timeouts: 0,
}

/** Groups of nodes. The nodes of one group are interchangeable. */
export type SymmetryClasses = readonly (readonly Address[])[]
