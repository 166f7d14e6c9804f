import type { Address, Context } from '../kernel/role.ts'
import type { Operation, World } from '../kernel/world.ts'

/** One of several protocols in a kernel. Its code knows its nodes by its own addresses, which another part may use too. */
export interface Part {
  readonly name: string
  /** The kernel's address of one of its nodes. */
  outer(local: Address): Address
  /** Its own address of a node of the kernel; undefined where that is another part's. */
  inner(address: Address): Address | undefined
  /** The name of a node in the part's own sentences, which already give its role: "w1" in "Agent w1". */
  labelOf?(local: Address): string
}

/** What travels between the nodes of parts. */
export interface Envelope {
  /** That of what is in it: events are named by it. */
  readonly kind: string
  /** The receiver's. */
  readonly part: string
  readonly body: unknown
  /** The body is a command: a part asks of another what a user would. */
  readonly isHandover?: true
}

/** The context of a node that may hand work to other parts. */
export interface PartContext<M, T> extends Context<M, T> {
  hand(part: Part, to: Address, command: { readonly do: string }): void
}

const locals = new WeakMap<Operation, Operation>()

/** An operation as its part knows it. Its number stays the kernel's, so those of a part have gaps. */
export function localOperation(part: Part, operation: Operation): Operation {
  const local = locals.get(operation) ?? { ...operation, node: part.inner(operation.node) as Address }
  locals.set(operation, local)
  return local
}

/** A part's share of the world, for its own properties and results. */
export function worldOf<S>(part: Part, world: World<unknown>): World<S> {
  const own = (addresses: readonly Address[]) => addresses.flatMap((address) => part.inner(address) ?? [])
  let operations: readonly Operation[] | undefined
  return {
    now_us: world.now_us,
    addresses: own(world.addresses),
    networkPartition: world.networkPartition?.map(own),
    state: (local) => world.state(part.outer(local)) as S | undefined,
    status: (local) => world.status(part.outer(local)),
    get operations() {
      operations ??= world.operations
        .filter(({ node }) => part.inner(node) !== undefined)
        .map((one) => localOperation(part, one))
      return operations
    },
    messagesInFlight: (local) =>
      (world.messagesInFlight(local === undefined ? undefined : part.outer(local)) as Envelope[])
        .filter((envelope) => envelope.part === part.name && !envelope.isHandover)
        .map(({ body }) => body),
  }
}
