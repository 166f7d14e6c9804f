import type { Address, OperationId, ProtocolBehavior } from '../../engine/kernel/role.ts'
import { type DhtId, findKeyOwner } from '../dht/identifiers.ts'

export const CENTRAL_DIRECTORY_ADDRESS = 'directory'

/**
 * The identifiers of all nodes, in ascending order. With consistent hashing, these identifiers are enough to find the
 * owner of any key, so the directory needs no entry per key (slide 11).
 */
interface CentralDirectoryState {
  readonly entries: readonly DhtId[]
}

interface DirectoryQuery {
  readonly key: DhtId
  /** The node where the lookup started, which receives the answer. */
  readonly origin: Address
  readonly operation: OperationId
}

/** A query goes to the directory, which forwards it to the key's owner. The owner sends the answer. */
type DirectoryMessage =
  | { readonly kind: 'query'; readonly query: DirectoryQuery }
  | { readonly kind: 'answer'; readonly query: DirectoryQuery; readonly owner: DhtId }

interface DirectoryLookupCommand {
  readonly do: 'lookup'
  readonly key: DhtId
}

/**
 * The design that Chord replaces (CS162 slide 11): nodes store the keys, and every lookup goes through one central
 * directory. If the directory fails, all lookups fail.
 */
export const centralDirectoryBehavior: ProtocolBehavior<
  CentralDirectoryState,
  DirectoryMessage,
  never,
  DirectoryLookupCommand
> = {
  role: () => ({
    onCommand(_, { key }, ctx) {
      const operation = ctx.begin({ do: 'lookup', key, from: ctx.self })
      ctx.send(CENTRAL_DIRECTORY_ADDRESS, { kind: 'query', query: { key, origin: ctx.self, operation } })
    },
    onMessage(n, message, _, ctx) {
      const { query } = message
      if (message.kind === 'answer') ctx.reply(query.operation, { owner: message.owner })
      else if (ctx.self === CENTRAL_DIRECTORY_ADDRESS) ctx.send(findKeyOwner(query.key, n.entries) as DhtId, message)
      else ctx.send(query.origin, { kind: 'answer', query, owner: ctx.self as DhtId })
    },
    onTimer() {},
  }),
  spawn: () => undefined,
}

/** Yields the directory and the storage nodes. The nodes know only the directory. */
export function* createCentralDirectoryNodes(ids: readonly DhtId[]): Generator<[Address, CentralDirectoryState]> {
  yield [CENTRAL_DIRECTORY_ADDRESS, { entries: ids }]
  for (const id of ids) yield [id, { entries: [] }]
}
