import type { Address } from '../kernel/role.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { NodeStatus, RunningWorld, UserOperation } from '../kernel/world.ts'
import type { NetworkPartition } from '../network/partition.ts'
import type { NodeSnapshot } from './nodeTransitions.ts'
import type { StateVector } from './stateVector.ts'

/** Decodes the parts of one model checker state on demand, because most readers need only a few of them. */
export interface StateVectorReader<S> {
  timeOf(vector: StateVector): Microseconds
  /** Returns the addresses of the nodes that exist. */
  addressesIn(vector: StateVector): readonly Address[]
  nodeAt(vector: StateVector, address: Address): NodeSnapshot<S> | undefined
  /** Returns the messages in flight from or to a node, or all of them. */
  messagesIn(vector: StateVector, node?: Address): readonly unknown[]
}

/** Presents a model checker state as a `World` and records which parts of it are read. */
export class ReadTrackingWorld<S> implements RunningWorld<S> {
  readonly config: unknown
  readonly networkPartition: NetworkPartition | undefined
  readonly operations: readonly UserOperation[]
  readonly #reader: StateVectorReader<S>
  readonly #vector: StateVector
  #addresses: readonly Address[] | undefined
  /** Whether the clock has been read. */
  wasClockRead = false
  wereNodesRead = false
  wereMessagesRead = false

  constructor(
    reader: StateVectorReader<S>,
    vector: StateVector,
    parts: Pick<ReadTrackingWorld<S>, 'config' | 'networkPartition' | 'operations'>,
  ) {
    this.#reader = reader
    this.#vector = vector
    this.config = parts.config
    this.networkPartition = parts.networkPartition
    this.operations = parts.operations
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
    return this.#reader.timeOf(this.#vector)
  }

  get addresses(): readonly Address[] {
    this.wereNodesRead = true
    this.#addresses ??= this.#reader.addressesIn(this.#vector)
    return this.#addresses
  }

  state(address: Address): S | undefined {
    this.wereNodesRead = true
    return this.#reader.nodeAt(this.#vector, address)?.state
  }

  status(address: Address): NodeStatus | undefined {
    this.wereNodesRead = true
    const status = this.#reader.nodeAt(this.#vector, address)?.status
    return status === 'absent' ? undefined : status
  }

  messagesInFlight(node?: Address): readonly unknown[] {
    this.wereMessagesRead = true
    return this.#reader.messagesIn(this.#vector, node)
  }
}
