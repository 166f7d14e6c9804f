import { createCommandInstruction } from '../../../engine/kernel/instruction.ts'
import { Kernel } from '../../../engine/kernel/kernel.ts'
import { RandomStream } from '../../../engine/kernel/random.ts'
import type { Address, ProtocolBehavior } from '../../../engine/kernel/role.ts'
import { DEFAULT_NETWORK } from '../../../engine/network/network.ts'
import { SCENARIO_SCHEMA_VERSION } from '../../../engine/scenario/scenario.ts'
import { addToCount } from '../../../engine/text/collections.ts'
import { narratedChordProtocol } from '../../../narration/chord/protocol.ts'
import {
  CENTRAL_DIRECTORY_ADDRESS,
  centralDirectoryBehavior,
  createCentralDirectoryNodes,
} from '../../../protocols/chord/centralDirectory.ts'
import type { ChordConfig, ChordScenario } from '../../../protocols/chord/config.ts'
import { initialRingIdentifiers } from '../../../protocols/chord/initialNodes.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import type { DhtLookupResult } from '../../../protocols/dht/lookupResults.ts'
import type { InjectedLookupFault, LookupMethod } from './directoryState.ts'

/**
 * The number of bits in an identifier. It allows a few thousand nodes and keeps the identifiers short enough to read.
 */
export const LOOKUP_SYSTEM_ID_BITS = 16
/** Each node keeps two successors, so that lookups still work after one node crashes. */
const SUCCESSOR_LIST_LENGTH = 2
/** A fixed seed gives the same ring every time, so that only the design varies. */
const SEED = 1

/** The parameters of a lookup system to simulate. */
export interface LookupSystemSpec {
  readonly design: LookupMethod
  readonly nodes: number
  readonly trouble: InjectedLookupFault
}

/** A simulated lookup system that counts the queries that each machine handles. */
interface LookupSystem {
  readonly kernel: Kernel<unknown, unknown, unknown, unknown>
  /** The node identifiers in ascending order, without the directory. */
  readonly ids: readonly DhtId[]
  /** The number of routing entries of each node, or of the directory in the central design. */
  readonly entries: readonly number[]
  /** The number of queries that each machine has received, by address. */
  readonly handled: Map<Address, number>
  /** The machines that received the latest query, in order. */
  path: Address[]
}

export function buildLookupSystem({ design, nodes, trouble }: LookupSystemSpec): LookupSystem {
  const config: ChordConfig = {
    bits: LOOKUP_SYSTEM_ID_BITS,
    nodes: { count: nodes, placement: 'random' },
    keys: {},
    successors: SUCCESSOR_LIST_LENGTH,
    replicas: 1,
    virtualNodes: 1,
    variant: 'paper',
    routing: design === 'fingers' ? 'finger' : 'successor',
    mode: 'recursive',
    maintenance: 'manual',
  }
  const ids = initialRingIdentifiers(config, new RandomStream(SEED, 'workload'))
  if (design === 'directory') {
    return assemble(centralDirectoryBehavior, createCentralDirectoryNodes(ids), ids, () => [nodes])
  }
  const scenario: ChordScenario = {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'chord',
    title: '',
    summary: '',
    seed: SEED,
    network: DEFAULT_NETWORK,
    config,
    actions: [],
    expect: [],
  }
  const population = narratedChordProtocol.initialNodes(scenario, new RandomStream(SEED, 'workload'))
  return assemble(
    narratedChordProtocol.behavior(scenario),
    trouble === 'wrecked' ? randomizeFingers(population, ids) : population,
    ids,
    (states) => states.map((state) => countRoutingEntries(state, design)),
  )
}

/** Points every finger to a random node and leaves the successors unchanged. */
function* randomizeFingers(
  population: Iterable<readonly [Address, ChordState]>,
  ids: readonly DhtId[],
): Generator<readonly [Address, ChordState]> {
  const random = new RandomStream(SEED, 'choices')
  for (const [id, state] of population) {
    yield [id, { ...state, fingers: state.fingers.map(() => ids[random.below(ids.length)] as DhtId) }]
  }
}

/** Returns the number of distinct nodes in a node's routing state. */
function countRoutingEntries(state: ChordState, design: LookupMethod): number {
  return new Set([...successorListOf(state), ...(design === 'fingers' ? state.fingers : [])]).size
}

function assemble<S, M extends { readonly kind: string }, T, C>(
  behavior: ProtocolBehavior<S, M, T, C>,
  population: Iterable<readonly [Address, S]>,
  ids: readonly DhtId[],
  countEntries: (states: readonly S[]) => readonly number[],
): LookupSystem {
  const onQuery = (address: Address) => {
    addToCount(system.handled, address)
    system.path.push(address)
  }
  const kernel = new Kernel(withQueryObserver(behavior, onQuery), DEFAULT_NETWORK, SEED)
  const states = Array.from(population, ([address, state]) => {
    kernel.addNode(address, state)
    return state
  })
  const system: LookupSystem = {
    kernel: kernel as unknown as LookupSystem['kernel'],
    ids,
    entries: countEntries(states),
    handled: new Map(),
    path: [],
  }
  return system
}

/** Wraps a behavior so that `onQuery` is called whenever a node receives a query. */
function withQueryObserver<S, M extends { readonly kind: string }, T, C>(
  behavior: ProtocolBehavior<S, M, T, C>,
  onQuery: (address: Address) => void,
): ProtocolBehavior<S, M, T, C> {
  const role = behavior.role(CENTRAL_DIRECTORY_ADDRESS)
  const observedRole: typeof role = {
    ...role,
    onMessage(state, message, from, ctx) {
      if (message.kind === 'query') onQuery(ctx.self)
      role.onMessage(state, message, from, ctx)
    },
  }
  return { ...behavior, role: () => observedRole }
}

/**
 * Starts one query and runs the simulation until no events remain. `path` lists the machines that received the query,
 * without the node where it started. The answer is correct if it names the live node that owns the key.
 */
export function runLookupQuery(built: LookupSystem, from: DhtId, key: DhtId, live: readonly DhtId[]) {
  const { kernel } = built
  built.path = []
  kernel.execute(createCommandInstruction(from, { do: 'lookup', key }))
  while (!kernel.settled) kernel.step()
  const owner = (kernel.operations.at(-1)?.result as DhtLookupResult | undefined)?.owner ?? null
  return { path: built.path, answered: owner !== null, isCorrect: owner === findKeyOwner(key, live) }
}
