import type { Fact } from './fact.ts'
import type { KernelInstruction, MessageId } from './instruction.ts'
import type { Address } from './role.ts'
import type { Microseconds } from './time.ts'
import type { NodeStatus, UserOperation } from './world.ts'

/** The kind of event that a step executes. `lost` is the arrival of a message that cannot be delivered. */
type StepKind =
  'message' | 'lost' | 'timer' | 'command' | Exclude<KernelInstruction<never>['do'], 'command' | 'fire' | 'steady'>

/** The reason why a message is not delivered. */
export type LossReason = 'network' | 'partition' | 'receiverDown' | 'dropped'

/** The event that a step executes. */
export interface StepEvent {
  readonly kind: StepKind
  /** The node that the step runs on, or null if the step affects only the network or the clock. */
  readonly node: Address | null
  /** The sender of the message. */
  readonly from: Address | null
  /** The receiver of a message that is dropped, delayed or duplicated. Such a step runs on no node. */
  readonly to?: Address
  /** The message, timer or command, or the argument of the instruction. */
  readonly input: unknown
  /** The message that is delivered, lost, dropped, delayed or duplicated. */
  readonly messageId: MessageId | null
  /** The sequence number of the timer that fires. */
  readonly timerSeq: number | null
}

/**
 * Hooks that the kernel calls during a run. The recorder is one such observer. Without an observer, handlers mutate
 * node states in place and nothing is recorded.
 */
export interface KernelObserver<S> {
  stepBegins(event: StepEvent): void
  stepEnds(): void
  /**
   * Runs a handler and returns the node's next state. The observer decides whether the handler changes `state` itself
   * or a copy.
   */
  handle(node: number, state: S, handler: (draft: S) => void): S
  /** Receives a fact from `ctx.note`. Without this hook, handlers skip creating facts and run faster. */
  note?(fact: Fact, node: Address): void
  /** Receives a fact from `ctx.noteDetail`. */
  noteDetail?(fact: Fact, node: Address): void

  /** Called when a handler makes a random choice. */
  chose?(choice: number): void
  spawned(node: number, address: Address, state: S): void
  statusChanged(node: number, status: NodeStatus): void
  /**
   * Called when a message is sent. If the message is lost immediately, `dueAt` is undefined and `lost` gives the
   * reason.
   */
  sent(
    id: MessageId,
    from: Address,
    to: Address,
    message: unknown,
    dueAt: Microseconds | undefined,
    copyOf?: MessageId,
    lost?: LossReason,
  ): void
  /** Called when the current step's message is delivered or lost. */
  ended(id: MessageId, lost: LossReason | undefined): void
  rescheduled(id: MessageId, dueAt: Microseconds): void
  /** `seq` is the same number as `StepEvent.timerSeq` when the timer fires. */
  timerSet(seq: number, node: Address, timer: unknown, dueAt: Microseconds): void
  timerCancelled(seq: number): void
  operationChanged(operation: UserOperation): void
}

/** Returns an observer that runs handlers in place and ignores all events. Override the hooks that you need. */
export function noopObserver<S>(): KernelObserver<S> {
  const ignore = () => {}
  return {
    handle(_node, state, handler) {
      handler(state)
      return state
    },
    stepBegins: ignore,
    stepEnds: ignore,
    spawned: ignore,
    statusChanged: ignore,
    sent: ignore,
    ended: ignore,
    rescheduled: ignore,
    timerSet: ignore,
    timerCancelled: ignore,
    operationChanged: ignore,
  }
}
