import type { Address } from '../kernel/role.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { NodeStatus, RunningWorld, UserOperation } from '../kernel/world.ts'
import type { NetworkPartition } from '../network/partition.ts'
import type { NodeSnapshot } from './nodeTransitions.ts'

/** Presents a model checker state as a `World` and records which parts of it are read. */
export class ReadTrackingWorld<S> implements RunningWorld<S> {
  readonly config: unknown
  readonly networkPartition: NetworkPartition | undefined
  readonly #now_us: Microseconds
  readonly #addresses: readonly Address[]
  readonly #cells: ReadonlyMap<Address, NodeSnapshot<S>>
  readonly #operations: readonly UserOperation[]
  readonly #messages: () => readonly { readonly from: Address; readonly to: Address; readonly message: unknown }[]
  /** Whether the clock has been read. The next two flags record the same for the nodes and the messages in flight. */
  wasClockRead = false
  wereNodesRead = false
  wereMessagesRead = false

  constructor(parts: {
    readonly config: unknown
    readonly now_us: Microseconds
    readonly networkPartition: NetworkPartition | undefined
    readonly cells: ReadonlyMap<Address, NodeSnapshot<S>>
    readonly operations: readonly UserOperation[]
    readonly messages: () => readonly { from: Address; to: Address; message: unknown }[]
  }) {
    this.config = parts.config
    this.#now_us = parts.now_us
    this.networkPartition = parts.networkPartition
    this.#cells = parts.cells
    this.#addresses = [...parts.cells.keys()]
    this.#operations = parts.operations
    this.#messages = parts.messages
  }

  /**
   * Always 0, because a model checker state does not know its past steps. For the same reason, `touchedSince` reports
   * every node as changed.
   */
  readonly steps = 0

  touchedSince(): readonly Address[] {
    return this.addresses
  }

  get now_us(): Microseconds {
    this.wasClockRead = true
    return this.#now_us
  }

  get addresses(): readonly Address[] {
    this.wereNodesRead = true
    return this.#addresses
  }

  get operations(): readonly UserOperation[] {
    return this.#operations
  }

  state(address: Address): S | undefined {
    this.wereNodesRead = true
    return this.#cells.get(address)?.state
  }

  status(address: Address): NodeStatus | undefined {
    this.wereNodesRead = true
    const status = this.#cells.get(address)?.status
    return status === 'absent' ? undefined : status
  }

  messagesInFlight(node?: Address): readonly unknown[] {
    this.wereMessagesRead = true
    return this.#messages().flatMap(({ from, to, message }) =>
      node === undefined || from === node || to === node ? [message] : [],
    )
  }
}
