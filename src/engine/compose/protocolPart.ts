import type { Fact } from '../kernel/fact.ts'
import { createOperationSummarizer, upsertInInvocationOrder } from '../kernel/operationChanges.ts'
import type { Address, HandlerContext } from '../kernel/role.ts'
import type { UserOperation, World } from '../kernel/world.ts'

/**
 * One of several protocols that run together in one simulation, also called a part. Each has its own local addresses,
 * so two subprotocols may use the same address for different nodes.
 */
export interface Subprotocol {
  readonly name: string
  /** Converts a local address to the kernel's address. */
  toGlobal(local: Address): Address
  /** Converts a kernel address to a local address. Returns undefined if the node belongs to another subprotocol. */
  toLocal(address: Address): Address | undefined
  /**
   * Returns a node's short name for this subprotocol's narration. The narration already states the node's role, so the
   * name omits it: "w1" in "Agent w1".
   */
  labelOf?(local: Address): string
}

/** Wraps every message in a composed protocol. */
export interface SubprotocolEnvelope {
  /** The kind of the wrapped message. Event names are derived from it. */
  readonly kind: string
  /** The name of the subprotocol that the receiver belongs to. */
  readonly part: string
  readonly body: unknown
  /** Set if `body` is a command from another subprotocol. The receiver handles it like a command from a user. */
  readonly isHandover?: true
}

/** Wraps every fact that a subprotocol reports. */
export interface SubprotocolFact extends Fact {
  readonly kind: 'inSubprotocol'
  readonly part: string
  readonly fact: Fact
}

export const isSubprotocolFact = (fact: Fact): fact is SubprotocolFact => fact.kind === 'inSubprotocol'

/** A handler context that can also send commands to the nodes of other subprotocols. */
export interface SubprotocolContext<M, T, F = Fact> extends HandlerContext<M, T, F> {
  handOver(part: Subprotocol, to: Address, command: { readonly do: string }): void
}

const localOperations = new WeakMap<UserOperation, UserOperation>()

/**
 * Returns the operation with its node's local address in the subprotocol. The operation keeps its global id, so the ids
 * within one subprotocol are not consecutive.
 */
export function toSubprotocolOperation(part: Subprotocol, operation: UserOperation): UserOperation {
  const local = localOperations.get(operation) ?? { ...operation, node: part.toLocal(operation.node) as Address }
  localOperations.set(operation, local)
  return local
}

const operationListers = new WeakMap<Subprotocol, (operations: readonly UserOperation[]) => UserOperation[]>()

function listOperationsOfPart(part: Subprotocol, operations: readonly UserOperation[]): readonly UserOperation[] {
  let lister = operationListers.get(part)
  if (lister === undefined) {
    lister = createOperationSummarizer<UserOperation[]>(
      () => [],
      (list, operation) => {
        if (part.toLocal(operation.node) !== undefined)
          upsertInInvocationOrder(list, toSubprotocolOperation(part, operation))
      },
    )
    operationListers.set(part, lister)
  }
  return lister(operations)
}

/**
 * Returns a view of the system that contains only the nodes, messages and operations of one subprotocol. The
 * subprotocol's invariants and results are computed from this view.
 */
export function worldOfSubprotocol<S>(part: Subprotocol, world: World): World<S> {
  const toLocalAddresses = (addresses: readonly Address[]) =>
    addresses.flatMap((address) => part.toLocal(address) ?? [])
  let operations: readonly UserOperation[] | undefined
  return {
    now_us: world.now_us,
    addresses: toLocalAddresses(world.addresses),
    networkPartition: world.networkPartition?.map(toLocalAddresses),
    state: (local) => world.state(part.toGlobal(local)) as S | undefined,
    status: (local) => world.status(part.toGlobal(local)),
    get operations() {
      operations ??= listOperationsOfPart(part, world.operations)
      return operations
    },
    messagesInFlight: (local) =>
      (world.messagesInFlight(local === undefined ? undefined : part.toGlobal(local)) as SubprotocolEnvelope[])
        .filter((envelope) => envelope.part === part.name && !envelope.isHandover)
        .map(({ body }) => body),
  }
}
