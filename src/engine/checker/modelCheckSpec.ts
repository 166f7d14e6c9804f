import type { Address, OperationId } from '../kernel/role.ts'
import type { UserOperation, World } from '../kernel/world.ts'
import type { ScenarioAction } from '../scenario/scenario.ts'

/**
 * Determines when a timer may fire in the model checker, which has no clock.
 * - `work`: at any time, interleaved with all other events.
 * - `timeout`: only when no pending message or work could produce the awaited reply.
 * - `periodic`: a bounded number of times, when no message is in flight and no timeout is pending.
 * - `watch`: a failure detector. Under the same conditions, all such timers fire together, any number of times, and
 * heartbeats are delivered before any other event.
 * - `never`: the timer is irrelevant, such as a failure detector for a node that cannot fail.
 */
export type TimerCategory = 'work' | 'timeout' | 'periodic' | 'watch' | 'never'

/** A protocol's settings for the model checker. They select the relevant transitions and merge equivalent states. */
export interface ModelCheckSpec<S, M, T> {
  /** By default, foreground timers are `timeout` and background timers are `periodic`. */
  classifyTimer?(timer: T): TimerCategory
  /** Whether a message is a heartbeat for the `watch` timers. */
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
  canonicalState?(state: S): S
  /** Returns the part of a completed operation that matters to the property. By default, the whole result matters. */
  relevantResult?(operation: UserOperation): unknown
  /** Whether the property depends only on node states, so the history of user operations is not tracked. */
  readonly ignoresOperations?: boolean
  /** Interchangeable nodes. Two states count as one if they differ only by a permutation of these nodes. */
  readonly symmetricNodes?: readonly Address[]
  /** Whether an unscripted action, such as a crash, may be tried in this state. By default, every action may. */
  allows?(action: ScenarioAction, world: World<S>): boolean
  /**
   * Whether a scripted action only selects the order of events. Such actions are omitted, because the search tries
   * every order.
   */
  isOrderingOnly?(action: ScenarioAction): boolean
  /** Actions that may happen at any time, such as maintenance. Used if the scenario has no `may` field. */
  readonly may?: readonly ScenarioAction[]
  /** A short description of `may`, for lists that are too long to show. */
  readonly mayDescription?: string
  /**
   * An action that stops all timers. Before the search starts, it is applied as a user action and all messages in
   * flight are delivered.
   */
  readonly first?: ScenarioAction
  /**
   * Whether each operation finishes before the next starts, so only the order of whole operations varies. Used if the
   * scenario has no `may` field.
   */
  readonly settles?: boolean
  /**
   * The noun for one whole operation. If given, the length of a trace is reported in these operations instead of in
   * steps.
   */
  readonly move?: string
  /** Bounds that the protocol enforces through `allows`. `name` is the field in results, `unit` a singular noun. */
  readonly ownBounds?: readonly { readonly name: string; readonly value: number; readonly unit: string }[]
  /** Further restrictions that every result must state, a few words each. */
  readonly restrictions?: readonly string[]
  /** Further rules about which runs the search covers or omits, one sentence each. */
  readonly rules?: readonly string[]
}

/** The limits of a model checker search. */
export interface ModelCheckBounds {
  /** The maximum number of transitions on one path. */
  readonly depth: number
  readonly states: number
  /** The memory that the search may retain, in MB. */
  readonly memory: number
  /** The maximum number of lost messages. `duplicates` and `crashes` limit duplicated messages and node crashes. */
  readonly losses: number
  readonly duplicates: number
  readonly crashes: number
  /** The maximum total number of periodic timer events. */
  readonly rounds: number
}

export const DEFAULT_MODEL_CHECK_BOUNDS: ModelCheckBounds = {
  depth: 100,
  states: 1_000_000,
  memory: 2048,
  losses: 0,
  duplicates: 0,
  crashes: 0,
  rounds: 0,
}
