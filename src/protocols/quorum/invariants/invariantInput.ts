import {
  createOperationSummarizer,
  followOperationChanges,
  putInInvocationOrder,
} from '../../../engine/kernel/operationChanges.ts'
import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import type { QuorumNodeName, QuorumNodeState, QuorumRequest } from '../messages.ts'
import { hasVersionOrNewer, haveSameVersions, mergeNewestVersions, type ReplicaValue } from '../versions.ts'
import { countVotes } from '../votes.ts'
import {
  didOperationSucceed,
  findPutsNotSuperseded,
  type QuorumOperationVerdict,
  versionWrittenByPut,
} from './checkOperation.ts'
import {
  type ClientsViolatingLinearizability,
  findClientsViolatingLinearizability,
  followQuorumLinearizability,
} from './linearizability.ts'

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

/** The facts about one key that the invariants need. */
interface KeyReport {
  readonly key: string
  readonly hasSuccessfulPut: boolean
  readonly isOnWriteQuorum: boolean
  readonly isStored: boolean
  readonly hasLiveReplica: boolean
  readonly outdatedReplicas: readonly QuorumNodeName[]
}

/** The data that the invariants are checked against. */
export interface QuorumInvariantInput {
  readonly keys: readonly KeyReport[]
  readonly hasSuccessfulGet: boolean
  /** The gets that failed one of their checks, in invocation order. */
  readonly wrongGets: readonly UserOperation[]
  /** Whether any operation has returned ok. Until then, linearizability holds trivially. */
  readonly isAnswered: boolean
  readonly violators: ClientsViolatingLinearizability
}

/** A summary of the operations on one key. `report` is cached until `latest` or a replica's value changes. */
interface KeySummary {
  readonly key: string
  readonly replicas: readonly QuorumNodeName[]
  readonly latest: readonly UserOperation[]
  report?: KeyReport | undefined
}

/** The part of the input that depends only on the operations and not on the replicas' states. */
interface OperationSummary {
  readonly keys: Map<string, KeySummary>
  readonly wrongGets: UserOperation[]
  hasSuccessfulGet: boolean
  isAnswered: boolean
}

const emptySummary = (): OperationSummary => ({
  keys: new Map(),
  wrongGets: [],
  hasSuccessfulGet: false,
  isAnswered: false,
})

const byInvocation = (a: UserOperation, b: UserOperation) => a.id - b.id

function addToSummary(summary: OperationSummary, operation: UserOperation): void {
  const { do: verb, key, replicas } = operation.description as QuorumRequest
  const isOk = didOperationSucceed(operation)
  const before = summary.keys.get(key)?.latest ?? []
  const latest = verb === 'put' && isOk ? findPutsToKeepOnQuorum([...before, operation].sort(byInvocation)) : before
  summary.keys.set(key, { key, replicas, latest })
  summary.isAnswered ||= isOk
  const get = (operation.judgement as QuorumOperationVerdict | undefined)?.get
  if (get === undefined) return
  summary.hasSuccessfulGet = true
  if (!(get.fresh && get.overlaps && get.known)) putInInvocationOrder(summary.wrongGets, operation)
}

const summarizeOperations = createOperationSummarizer(emptySummary, addToSummary)

function readReplica(world: World<QuorumNodeState>, name: QuorumNodeName) {
  const state = world.state(name)
  return { up: world.status(name) === 'up', copies: state?.role === 'replica' ? state.copies : undefined }
}

function reportOnKey({ key, replicas, latest }: KeySummary, world: World<QuorumNodeState>): KeyReport {
  const copies = replicas.map((name) => {
    const { up, copies } = readReplica(world, name)
    return { name, up, copy: copies?.[key] }
  })
  return {
    key,
    hasSuccessfulPut: latest.length > 0,
    isOnWriteQuorum: areLatestPutsOnWriteQuorum({ latest, copies }),
    isStored: copies.some(({ copy }) => copy !== undefined),
    hasLiveReplica: copies.some(({ up }) => up),
    outdatedReplicas: findOutdatedReplicas({ key, latest, copies }),
  }
}

/** Collects the input from a whole state. The costly parts are computed only if an invariant reads them. */
export function collectQuorumInvariantInput(world: World<QuorumNodeState>): QuorumInvariantInput {
  const summary = summarizeOperations(world.operations)
  const { wrongGets, hasSuccessfulGet, isAnswered } = summary
  let reports: readonly KeyReport[] | undefined
  return {
    wrongGets,
    hasSuccessfulGet,
    isAnswered,
    get violators() {
      return findClientsViolatingLinearizability(world)
    },
    get keys() {
      reports ??= [...summary.keys.values()].map((key) => reportOnKey(key, world))
      return reports
    },
  }
}

/**
 * Follows a running world. The returned function gives the current input, and evaluates only the operations and keys
 * that have changed. It returns the same object as before if nothing has changed.
 */
export function followQuorumInvariantInput(world: World<QuorumNodeState>): () => QuorumInvariantInput {
  const summary = emptySummary()
  const changes = followOperationChanges(world)
  const findViolators = followQuorumLinearizability(world)
  const replicas = new Map<QuorumNodeName, ReturnType<typeof readReplica>>()
  let input: QuorumInvariantInput | undefined
  return () => {
    for (const operation of changes()) {
      addToSummary(summary, operation)
      for (const name of (operation.description as QuorumRequest).replicas)
        if (!replicas.has(name)) replicas.set(name, readReplica(world, name))
      input = undefined
    }
    for (const [name, before] of replicas) {
      const now = readReplica(world, name)
      if (now.up === before.up && now.copies === before.copies) continue
      replicas.set(name, now)
      input = undefined
      for (const item of summary.keys.values())
        if (now.up !== before.up || now.copies?.[item.key] !== before.copies?.[item.key]) item.report = undefined
    }
    input ??= {
      ...summary,
      keys: [...summary.keys.values()].map((item) => {
        item.report ??= reportOnKey(item, world)
        return item.report
      }),
      violators: findViolators(),
    }
    return input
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
