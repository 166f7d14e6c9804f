import type { Address, HandlerContext } from '../kernel/role.ts'
import type { UserOperation, World } from '../kernel/world.ts'

/**
 * One of several protocols that run together in one kernel. Each part uses its own local addresses, which may be the
 * same as those of another part.
 */
export interface Subprotocol {
  readonly name: string
  /** Converts a local address to the kernel's address. */
  toGlobal(local: Address): Address
  /** Converts a kernel address to a local address. Returns undefined if the node belongs to another part. */
  toLocal(address: Address): Address | undefined
  /** Returns the name of a node for the part's own sentences, which already state its role: "w1" in "Agent w1". */
  labelOf?(local: Address): string
}

/** Wraps every message in a composed protocol. */
export interface SubprotocolEnvelope {
  /** The kind of the wrapped message. Event names are derived from it. */
  readonly kind: string
  /** The name of the receiver's part. */
  readonly part: string
  readonly body: unknown
  /** Whether the body is a command, which one part sends to another as a user would. */
  readonly isHandover?: true
}

/** A handler context that can also send commands to other parts. */
export interface SubprotocolContext<M, T> extends HandlerContext<M, T> {
  handOver(part: Subprotocol, to: Address, command: { readonly do: string }): void
}

const localOperations = new WeakMap<UserOperation, UserOperation>()

/** Returns the operation with its node's local address. The id is unchanged, so the ids within one part have gaps. */
export function toSubprotocolOperation(part: Subprotocol, operation: UserOperation): UserOperation {
  const local = localOperations.get(operation) ?? { ...operation, node: part.toLocal(operation.node) as Address }
  localOperations.set(operation, local)
  return local
}

/** Returns a view of the world that contains only one part, for that part's properties and results. */
export function worldOfSubprotocol<S>(part: Subprotocol, world: World<unknown>): World<S> {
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
      operations ??= world.operations
        .filter(({ node }) => part.toLocal(node) !== undefined)
        .map((operation) => toSubprotocolOperation(part, operation))
      return operations
    },
    messagesInFlight: (local) =>
      (world.messagesInFlight(local === undefined ? undefined : part.toGlobal(local)) as SubprotocolEnvelope[])
        .filter((envelope) => envelope.part === part.name && !envelope.isHandover)
        .map(({ body }) => body),
  }
}
