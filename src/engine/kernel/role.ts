import type { MessageDelayGenerator } from '../network/transit.ts'
import type { Fact } from './fact.ts'
import type { Microseconds } from './time.ts'

/** Identifies a node in scenarios, messages and traces. Chord uses numeric identifiers; other protocols use names. */
export type Address = number | string

/** Identifies a pending timer, so that it can be canceled. */
export type TimerId = number

/** Identifies an operation that a user invoked, such as one lookup. Ids start at 1 in each run. */
export type OperationId = number

/**
 * The effects available to a handler. It has no access to the clock or to randomness other than `choose`. A role
 * depends only on its own state and its input, so replaying the same inputs gives the same run.
 */
export interface HandlerContext<M, T, F = Fact> {
  /** The node that the handler runs on. */
  readonly self: Address
  /** Sends a message. The network decides whether and when it arrives. A message to the node itself has no delay. */
  send(to: Address, message: M): void
  /**
   * Sets a timer. Use `foreground` for a timer that belongs to a request, such as a timeout: the run counts as busy
   * until it fires or is canceled. Use `background` for periodic maintenance, such as heartbeats: the run can be idle
   * while it is pending.
   */
  setTimer(timer: T, delay_us: Microseconds, kind: 'foreground' | 'background'): TimerId
  /** Cancels a timer. Does nothing if the timer has already fired. */
  cancelTimer(id: TimerId): void
  /**
   * Sets a foreground timer that is identified by its value, so the node needs to store no id. Any pending timer
   * that an earlier call set with the same value is canceled. If `delay_us` is undefined, no new timer is set.
   */
  replaceTimer(timer: T, delay_us: Microseconds | undefined): void
  /** Returns a random integer in [0, count), drawn from the run's seeded stream of choices. */
  choose(count: number): number
  /** Starts a user operation. The operation is pending until `reply` is called. */
  begin(description: unknown): OperationId
  /** Completes a user operation. Later replies to the same operation are ignored. */
  reply(operation: OperationId, result: unknown): void
  /** Stops the node after this handler returns. Its timers are canceled, and messages to it are lost. */
  stop(): void
  /**
   * Reports a fact for the narration. Call it as `ctx.note?.({...})`. The method is undefined in unrecorded runs and in
   * the model checker, so they spend no time on creating the fact.
   */
  note?(fact: F): void
  /**
   * Reports a fact that is expensive to compute. Unlike `note`, this method is undefined while a run is recorded. It is
   * defined only when the handler runs again to display its step, so the fact cannot put a marker on the timeline.
   */
  noteDetail?(fact: F): void
}

/**
 * The code of one kind of node, written to resemble the pseudocode in its paper. Handlers change the node's own state,
 * send messages and set timers. They must not keep a reference to `state` or `ctx` after they return.
 */
export interface Role<S, M, T, C, F = Fact> {
  onMessage(state: S, message: M, from: Address, ctx: HandlerContext<M, T, F>): void
  onTimer(state: S, timer: T, ctx: HandlerContext<M, T, F>): void
  onCommand(state: S, command: C, ctx: HandlerContext<M, T, F>): void
  /** Resets the parts of the state that a crash loses. By default, a crashed node keeps its whole state. */
  onCrash?(state: S, ctx: Pick<HandlerContext<M, T, F>, 'self' | 'note'>): void
  /** Runs when the node recovers from a crash. Its timers were canceled. */
  onRecover?(state: S, ctx: HandlerContext<M, T, F>): void
}

/** The part of a protocol that the kernel needs to run it. */
export interface ProtocolBehavior<S, M, T, C> {
  /** Returns the role of a node. */
  role(address: Address): Role<S, M, T, C>
  /**
   * Returns the initial state of the node that a command creates, or undefined if the command does not create a node.
   */
  spawn(address: Address, command: C): S | undefined
  /**
   * Returns a custom delay for a message, in place of the network's default delay. For example, the delay may depend on
   * the message's size, or requests and replies may have different distributions. Not called for a message that a node
   * sends to itself.
   */
  transit?(message: M, network: MessageDelayGenerator, from: Address, to: Address): Microseconds
  /**
   * Whether a message is periodic maintenance, such as a heartbeat. A run counts as idle even while such background
   * messages are in flight. The result must always be the same for the same message.
   */
  isBackground?(message: M): boolean
}
