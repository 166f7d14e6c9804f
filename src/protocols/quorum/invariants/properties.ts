import {
  createPropertySuite,
  nothingToCheckVerdict,
  type Property,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_UNDECIDED,
  verdictFromOffenders,
} from '../../../engine/checker/property.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { findOperationById, type UserOperation, type World } from '../../../engine/kernel/world.ts'
import type { QuorumNodeName, QuorumNodeState, QuorumRequest } from '../messages.ts'
import { hasVersionOrNewer, haveSameVersions, mergeNewestVersions, type ReplicaValue } from '../versions.ts'
import { countVotes } from '../votes.ts'
import {
  didOperationSucceed,
  findPutsNotSuperseded,
  type QuorumOperationVerdict,
  type QuorumReadVerdict,
  versionWrittenByPut,
} from './checkOperation.ts'
import { type ClientsViolatingLinearizability, findClientsViolatingLinearizability } from './linearizability.ts'

/** The current state of one key: its latest successful puts and the value on each of its replicas. */
interface KeyState {
  readonly key: string
  /** The puts that returned ok and must be checked. See `findPutsToKeepOnQuorum`. */
  readonly latest: readonly UserOperation[]
  readonly copies: readonly {
    readonly name: QuorumNodeName
    readonly up: boolean
    readonly copy: ReplicaValue | undefined
  }[]
}

/** The data that the invariants are checked against. */
interface InvariantInput {
  readonly keys: readonly KeyState[]
  readonly gets: readonly { readonly client: Address; readonly judgement: QuorumReadVerdict }[]
  /** Whether any operation has returned ok. Until then, linearizability holds trivially. */
  readonly isAnswered: boolean
  readonly violators: ClientsViolatingLinearizability
}

/** The part of the input that depends only on the operations and not on the replicas' states. */
interface OperationSummary extends Pick<InvariantInput, 'gets' | 'isAnswered' | 'violators'> {
  readonly keys: readonly (Pick<KeyState, 'key' | 'latest'> & { readonly replicas: readonly QuorumNodeName[] })[]
}

const collectInput = (world: World<QuorumNodeState>): InvariantInput =>
  withReplicaStates(summarizeOperations(world), world)

function summarizeOperations(world: World<QuorumNodeState>): OperationSummary {
  const gets: { client: Address; judgement: QuorumReadVerdict }[] = []
  const puts = new Map<string, UserOperation[]>()
  const placed = new Map<string, readonly QuorumNodeName[]>()
  for (const operation of world.operations) {
    const request = operation.description as QuorumRequest
    placed.set(request.key, request.replicas)
    if (request.do === 'get') {
      const judgement = (operation.judgement as QuorumOperationVerdict | undefined)?.get
      if (judgement !== undefined) gets.push({ client: operation.node, judgement })
    } else if (didOperationSucceed(operation)) {
      const known = puts.get(request.key)
      if (known === undefined) puts.set(request.key, [operation])
      else known.push(operation)
    }
  }
  const keys = [...placed].map(([key, replicas]) => ({
    key,
    replicas,
    latest: findPutsToKeepOnQuorum(puts.get(key) ?? []),
  }))
  return {
    keys,
    gets,
    isAnswered: world.operations.some(didOperationSucceed),
    violators: findClientsViolatingLinearizability(world),
  }
}

/** Adds the replicas' values, which are read lazily on the first access to `keys`. */
function withReplicaStates({ keys, ...heard }: OperationSummary, world: World<QuorumNodeState>): InvariantInput {
  let stored: readonly KeyState[] | undefined
  return {
    ...heard,
    get keys() {
      stored ??= readReplicas(keys, world)
      return stored
    },
  }
}

function readReplicas(keys: OperationSummary['keys'], world: World<QuorumNodeState>): KeyState[] {
  // Each replica is looked up once, not once for every key.
  const replicaCache = new Map<QuorumNodeName, { up: boolean; copies: Record<string, ReplicaValue> | undefined }>()
  const replicaOf = (name: QuorumNodeName) => {
    let replica = replicaCache.get(name)
    if (replica === undefined) {
      const state = world.state(name)
      const copies = state?.role === 'replica' ? state.copies : undefined
      replica = { up: world.status(name) === 'up', copies }
      replicaCache.set(name, replica)
    }
    return replica
  }
  return keys.map(({ key, replicas, latest }) => ({
    key,
    latest,
    copies: replicas.map((name) => {
      const { up, copies } = replicaOf(name)
      return { name, up, copy: copies?.[key] }
    }),
  }))
}

/**
 * Returns a function that recomputes the summary only after an operation has started or returned. Most steps do
 * neither.
 */
function createSummaryCache(world: World<QuorumNodeState>): () => OperationSummary {
  let summary = summarizeOperations(world)
  let known = 0
  let pending: UserOperation[] = []
  return () => {
    const { operations } = world
    const hasChanged =
      known < operations.length || pending.some((item) => findOperationById(operations, item.id) !== item)
    if (!hasChanged) return summary
    pending = [...pending, ...operations.slice(known)]
      .map(({ id }) => findOperationById(operations, id) as UserOperation)
      .filter(({ returned_us }) => returned_us === undefined)
    known = operations.length
    summary = summarizeOperations(world)
    return summary
  }
}

/**
 * Returns the successful puts that `EveryPutOnWReplicas` must check. An older put needs no check if a newer put has at
 * least the same W, because every replica with the newer put counts for the older put too.
 */
export function findPutsToKeepOnQuorum(puts: readonly UserOperation[]): UserOperation[] {
  const sizeOf = ({ description }: UserOperation) => (description as QuorumRequest).need
  return findPutsNotSuperseded(puts, (newer, older) => sizeOf(newer) >= sizeOf(older))
}

/** Whether each put, or a newer version, is stored on replicas that together have the put's W votes. */
export function areLatestPutsOnWriteQuorum({ latest, copies }: Omit<KeyState, 'key'>): boolean {
  return latest.every((put) => {
    const { need, votes } = put.description as QuorumRequest
    const version = versionWrittenByPut(put)
    const holders = copies.filter(({ copy }) => hasVersionOrNewer(copy, version)).map(({ name }) => name)
    return countVotes(holders, votes) >= need
  })
}

/** Returns the live replicas that lack the newest value among the live replicas. */
function findOutdatedReplicas({ copies }: KeyState): QuorumNodeName[] {
  const live = copies.filter(({ up }) => up)
  const best = mergeNewestVersions(live.map(({ copy }) => copy))
  return live.filter(({ copy }) => !haveSameVersions(copy, best)).map(({ name }) => name)
}

/** Checks a condition on every completed get. The verdict is vacuous if there are no gets yet. */
function checkAllGets({ gets }: InvariantInput, isCorrect: (judgement: QuorumReadVerdict) => boolean): PropertyVerdict {
  if (gets.length === 0) return nothingToCheckVerdict('no reads yet')
  return verdictFromOffenders([
    ...new Set(gets.filter(({ judgement }) => !isCorrect(judgement)).map(({ client }) => client)),
  ])
}

function putsAreStored({ keys }: InvariantInput): PropertyVerdict {
  const put = keys.filter(({ latest }) => latest.length > 0)
  if (put.length === 0) return nothingToCheckVerdict('no completed writes yet')
  return verdictFromOffenders(put.filter((item) => !areLatestPutsOnWriteQuorum(item)).map(({ key }) => key))
}

function replicasAgree({ keys }: InvariantInput): PropertyVerdict {
  const stored = keys.filter(({ copies }) => copies.some(({ copy }) => copy !== undefined))
  if (stored.length === 0) return nothingToCheckVerdict('no data yet')
  if (!stored.some(({ copies }) => copies.some(({ up }) => up))) return nothingToCheckVerdict('all replicas are down')
  return verdictFromOffenders([...new Set(stored.flatMap(findOutdatedReplicas))])
}

/** The invariants of the quorum lab. Some of them hold only in certain configurations. */
const properties: readonly (Property & { readonly check: (input: InvariantInput) => PropertyVerdict })[] = [
  {
    name: 'EveryPutOnWReplicas',
    label: 'Writes are kept on W replicas',
    meaning: 'The value of every successful write, or a newer value, is stored on at least W replicas (CS162 slide 3).',
    kind: 'always',
    check: putsAreStored,
  },
  {
    name: 'SetsOverlap',
    label: 'Quorums overlap',
    meaning:
      'Every read quorum includes a replica that acknowledged the latest completed write. W + R > N guarantees this overlap (CS162 slide 3).',
    kind: 'always',
    isViolationPermanent: true,
    check: (input) => checkAllGets(input, ({ overlaps }) => overlaps),
  },
  {
    name: 'FreshReads',
    label: 'No stale reads',
    meaning:
      'No read returns a value older than the last write that completed before the read began. A read may also return a write that is still in progress (regular register, Lamport 1986).',
    kind: 'always',
    isViolationPermanent: true,
    check: (input) => checkAllGets(input, ({ fresh }) => fresh),
  },
  {
    name: 'Linearizable',
    label: 'Linearizable',
    meaning:
      'Every operation appears to take effect at one instant between its call and its return, as if there were only one replica (Herlihy and Wing 1990). If the check needs more than 2000 search states, it stops without a result.',
    kind: 'always',
    isViolationPermanent: true,
    check: ({ isAnswered, violators: { clients, isUndecided } }) => {
      if (!isAnswered) return nothingToCheckVerdict('no completed operations yet')
      return clients.length === 0 && isUndecided ? VERDICT_UNDECIDED : verdictFromOffenders(clients)
    },
  },
  {
    name: 'NoInventedValues',
    label: 'No invented values',
    meaning: 'Every value that a read returns was written by some client.',
    kind: 'always',
    isViolationPermanent: true,
    check: (input) => checkAllGets(input, ({ known }) => known),
  },
  {
    name: 'ReplicasAgree',
    label: 'Replicas agree',
    meaning:
      'All live replicas of a key eventually store the same version (eventual consistency; Dynamo 2007, section 4).',
    kind: 'eventually',
    check: replicasAgree,
  },
]

export const quorumProperties: PropertySuite<QuorumNodeState> = createPropertySuite<QuorumNodeState, InvariantInput>(
  collectInput,
  properties,
  (world) => {
    const summary = createSummaryCache(world)
    return {
      sent: () => {},
      ended: () => {},
      verdicts() {
        const view = withReplicaStates(summary(), world)
        return properties.map(({ check }) => check(view))
      },
    }
  },
)
