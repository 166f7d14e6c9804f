import type { Address, Behavior, HandlerContext, OperationId } from '../../engine/kernel/role.ts'
import { type Id, ownerOf } from '../dht/identifiers.ts'

export const DIRECTORY = 'directory'

/** The node identifiers in ascending order. With consistent hashing, one entry per node is enough (slide 11). */
export interface DirectoryState {
  readonly entries: readonly Id[]
}

interface Question {
  readonly key: Id
  /** The node where the lookup started, which receives the answer. */
  readonly origin: Address
  readonly operation: OperationId
}

/** A query goes to the directory, which forwards it to the key's owner. The owner sends the answer. */
export type DirectoryMessage =
  | { readonly kind: 'query'; readonly query: Question }
  | { readonly kind: 'answer'; readonly query: Question; readonly owner: Id }

export interface DirectoryCommand {
  readonly do: 'lookup'
  readonly key: Id
}

/**
 * The design that Chord replaces (CS162 slide 11): nodes store the keys, and every lookup goes through one central
 * directory. If the directory fails, all lookups fail.
 */
export const centralDirectory: Behavior<DirectoryState, DirectoryMessage, never, DirectoryCommand> = {
  role: () => ({
    onCommand(_, { key }, ctx) {
      const operation = ctx.begin({ do: 'lookup', key, from: ctx.self })
      ctx.send(DIRECTORY, { kind: 'query', query: { key, origin: ctx.self, operation } })
    },
    onMessage(n, message, _, ctx) {
      const { query } = message
      if (message.kind === 'answer') ctx.reply(query.operation, { owner: message.owner })
      else if (ctx.self === DIRECTORY) ctx.send(ownerOf(query.key, n.entries) as Id, message)
      else answer(query, ctx)
    },
    onTimer() {},
  }),
  spawn: () => undefined,
}

function answer(query: Question, ctx: HandlerContext<DirectoryMessage, never>): void {
  ctx.send(query.origin, { kind: 'answer', query, owner: ctx.self as Id })
}

/** Yields the directory and the storage nodes. The nodes know only the directory. */
export function* directoryPopulation(ids: readonly Id[]): Generator<[Address, DirectoryState]> {
  yield [DIRECTORY, { entries: ids }]
  for (const id of ids) yield [id, { entries: [] }]
}
