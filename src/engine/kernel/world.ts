import type { NetworkPartition } from '../network/partition.ts'
import type { Address, OperationId } from './role.ts'
import type { Microseconds } from './time.ts'

/** An `up` node is running. A `crashed` node may recover. A `stopped` node has left the system. */
export type NodeStatus = 'up' | 'crashed' | 'stopped'

/** A request that a user made to the system, such as a lookup or a put. */
export interface UserOperation {
  readonly id: OperationId
  /**
   * The id under which nodes store this operation, if it differs from `id`. Only the model checker sets it, because it
   * needs ids that do not depend on the order of events.
   */
  readonly idInNodeStates?: OperationId
  /** The node that received the request. */
  readonly node: Address
  /** The request, in the protocol's own format. */
  readonly description: unknown
  readonly invoked_us: Microseconds
  /** Undefined while the operation is pending. */
  readonly returned_us: Microseconds | undefined
  readonly result: unknown
  /** The protocol's evaluation of the result, computed at the moment when the operation returned. */
  readonly judgement: unknown
}

/**
 * Finds an operation by its id. The id is not always the list position: if several protocols run together, the ids in
 * one protocol's list are not consecutive.
 */
export function findOperationById(operations: readonly UserOperation[], id: OperationId): UserOperation | undefined {
  const inPlace = operations[id - 1]
  return inPlace?.id === id ? inPlace : operations.findLast((operation) => operation.id === id)
}

/** A read-only view of the whole system at one moment. Properties, results and views read it. */
export interface World<S = unknown> {
  /** The scenario's `config`, for properties that depend on a parameter. Absent outside the run of a scenario. */
  readonly config?: unknown
  readonly now_us: Microseconds
  /** Every node that ever existed, in order of creation. */
  readonly addresses: readonly Address[]
  /** Returns a node's state, or undefined if there is no such node. The caller must not modify the state. */
  state(address: Address): S | undefined
  /** Returns a node's status, or undefined if there is no such node. */
  status(address: Address): NodeStatus | undefined
  readonly operations: readonly UserOperation[]
  readonly networkPartition: NetworkPartition | undefined
  /**
   * Returns the messages in flight, in no particular order. If `node` is given, returns only the messages from or to
   * that node.
   */
  messagesInFlight(node?: Address): readonly unknown[]
}

/** The world of a run in progress. */
export interface RunningWorld<S> extends World<S> {
  /** Number of steps executed. */
  readonly steps: number
  /**
   * Returns the nodes that may have changed after `step`, including in the current step. The result may contain
   * duplicates. If `step` is too long ago, returns all nodes.
   */
  touchedSince(step: number): Iterable<Address>
}

/** Returns the id by which node states and messages refer to an operation. */
export const operationIdKnownToNodes = ({ id, idInNodeStates }: UserOperation): OperationId => idInNodeStates ?? id

export const isNodeUp = (world: Pick<World, 'status'>, address: Address): boolean => world.status(address) === 'up'

export const isNodeCrashed = (world: Pick<World, 'status'>, address: Address): boolean =>
  world.status(address) === 'crashed'
