import { sort } from 'd3-array'
import { findByName, withoutItem } from '../../engine/text/collections.ts'
import type { HashingExercise, HashRingServer } from '../../protocols/dht/hashRingInput.ts'
import { findKeyOwner, sortIdsAscending } from '../../protocols/dht/identifiers.ts'

/** Where each hashing scheme stores one key. */
interface KeyServers {
  /** The first server position at or after the key. */
  readonly position: number
  readonly ringServer: string
  /** The whole part of the key, modulo the number of servers. */
  readonly remainder: number
  readonly moduloServer: string
}

export interface HashingExerciseAnswer {
  /** Undefined if the question is only about owners. */
  readonly change: { readonly kind: 'add' | 'remove'; readonly server: HashRingServer } | undefined
  readonly serversBefore: readonly HashRingServer[]
  readonly serversAfter: readonly HashRingServer[]
  /** One row for each key, in ascending order. */
  readonly rows: readonly {
    readonly key: number
    readonly name: string | undefined
    readonly before: KeyServers
    readonly after: KeyServers
  }[]
  readonly movedOnRing: readonly number[]
  readonly movedByModulo: readonly number[]
}

export type RingOrModuloServerFieldName = 'ringServer' | 'moduloServer'

export const sortedServerPositions = (servers: readonly HashRingServer[]): number[] =>
  sortIdsAscending(servers.flatMap(({ positions }) => positions))

function locateKey(key: number, servers: readonly HashRingServer[]): KeyServers {
  const position = findKeyOwner(key, sortedServerPositions(servers)) as number
  const remainder = Math.floor(key) % servers.length
  const owner = servers.find(({ positions }) => positions.includes(position)) as HashRingServer
  return { position, ringServer: owner.name, remainder, moduloServer: (servers[remainder] as HashRingServer).name }
}

function findChange({ servers, added, removed }: HashingExercise): HashingExerciseAnswer['change'] {
  if (added) return { kind: 'add', server: added }
  const server = findByName(servers, removed)
  return server && { kind: 'remove', server }
}

/** Places each key with consistent hashing and with mod N, before and after the change. */
export function solveHashingExercise(exercise: HashingExercise): HashingExerciseAnswer {
  const { servers, keys } = exercise
  const change = findChange(exercise)
  const serversAfter = change?.kind === 'add' ? [...servers, change.server] : withoutItem(servers, change?.server)
  const rows = sort(keys, ({ hash }) => hash).map(({ name, hash: key }) => ({
    key,
    name,
    before: locateKey(key, servers),
    after: locateKey(key, serversAfter),
  }))
  const movedKeys = (scheme: RingOrModuloServerFieldName) =>
    rows.filter(({ before, after }) => before[scheme] !== after[scheme]).map(({ key }) => key)
  return {
    change,
    serversBefore: servers,
    serversAfter,
    rows,
    movedOnRing: movedKeys('ringServer'),
    movedByModulo: movedKeys('moduloServer'),
  }
}
