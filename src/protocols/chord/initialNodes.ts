import type { RandomStream } from '../../engine/kernel/random.ts'
import { createArray, withoutItem } from '../../engine/text/collections.ts'
import {
  ITEMS_BETWEEN_GENERATOR_YIELDS,
  pickDistinctIntegersPausably,
  runGeneratorToCompletion,
} from '../dht/distinctIntegers.ts'
import { type DhtId, findKeyOwnerIndex, sortIdsAscending } from '../dht/identifiers.ts'
import { buildInitialDhtKeysPausably } from '../dht/initialKeys.ts'
import { generateHashedMachineIds } from '../dht/nameHashing.ts'
import { IdealFingerTableCalculator } from './checks/fingerSweep.ts'
import type { ChordConfig } from './config.ts'
import type { ChordState } from './messages.ts'
import { emptyChordState, setSuccessorList, storeChordKeys } from './state.ts'

/**
 * Yields the initial nodes in ascending order. They form a correct ring with full successor lists and finger tables,
 * and each key is on its owner and its replicas (slides 9, 10, 29 to 31). `config.state` overrides the pointers of
 * individual nodes, and the fingers are those from before `config.joinedNode` joined.
 */
export function* createInitialChordNodes(config: ChordConfig, workload: RandomStream): Generator<[DhtId, ChordState]> {
  for (const member of createInitialChordNodesInBatches(config, workload)) if (member !== undefined) yield member
}

/**
 * Like `createInitialChordNodes`, but lets the caller pause during the slow preparation. Before the first node is ready, it
 * yields `undefined` after every `ITEMS_BETWEEN_GENERATOR_YIELDS` random numbers or keys.
 */
export function* createInitialChordNodesInBatches(
  config: ChordConfig,
  workload: RandomStream,
): Generator<[DhtId, ChordState] | undefined> {
  const ids = yield* identifiersInSlices(config, workload)
  const stores = yield* keyStores(config, ids, workload)
  const { joinedNode } = config
  const fingers = new IdealFingerTableCalculator(
    joinedNode === undefined ? ids : withoutItem(ids, joinedNode),
    config.bits,
  )
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] as DhtId
    const state = emptyChordState()
    const override = config.state?.[id]
    setSuccessorList(state, override?.successors ?? following(ids, i, config.successors), config.successors)
    state.predecessor = override === undefined ? (ids.at(i - 1) as DhtId) : override.predecessor
    if (id !== joinedNode) state.fingers = Object.freeze(fingers.next(id))
    const keys = stores.get(id)
    if (keys !== undefined) storeChordKeys(state, keys)
    yield [id, state]
  }
}

/** Returns the `count` identifiers after `index`, wrapping around as often as necessary. */
function following(ids: readonly DhtId[], index: number, count: number): DhtId[] {
  const list: DhtId[] = []
  for (let j = 1; j <= count; j++) list.push(ids[(index + j) % ids.length] as DhtId)
  return list
}

type NodePlacementConfig = Pick<ChordConfig, 'nodes' | 'bits'> & { readonly virtualNodes?: number }

/** Returns the initial node identifiers in ascending order, either as listed in the scenario or generated. */
export function initialRingIdentifiers(config: NodePlacementConfig, workload: RandomStream): DhtId[] {
  return runGeneratorToCompletion(identifiersInSlices(config, workload))
}

function* identifiersInSlices(
  { nodes, bits, virtualNodes = 1 }: NodePlacementConfig,
  workload: RandomStream,
): Generator<undefined, DhtId[]> {
  if (Array.isArray(nodes)) return sortIdsAscending(nodes)
  const { count, placement } = nodes
  const size = 2 ** bits
  const wanted = count * virtualNodes
  if (placement === 'even') return createArray(wanted, (i) => Math.floor((i * size) / wanted))
  if (placement === 'hash') return hashed(count, virtualNodes, bits)
  return sortIdsAscending(yield* pickDistinctIntegersPausably(wanted, size, workload))
}

/**
 * The identifiers from the last call of `hashed`. They are cached because each edit of a scenario restarts the run,
 * usually with the same nodes.
 */
let lastHashed: { readonly name: string; readonly ids: DhtId[] } | undefined

function hashed(count: number, virtualNodes: number, bits: number): DhtId[] {
  const name = `${count}/${virtualNodes}/${bits}`
  if (lastHashed?.name !== name) {
    lastHashed = {
      name,
      ids: sortIdsAscending(Array.from(generateHashedMachineIds(count, virtualNodes, bits), ([, id]) => id)),
    }
  }
  return lastHashed.ids
}

/** Returns the keys of each node: the keys that it owns, and replicas of its predecessors' keys. */
function* keyStores(
  config: ChordConfig,
  ids: readonly DhtId[],
  workload: RandomStream,
): Generator<undefined, Map<DhtId, Record<DhtId, string>>> {
  const stores = new Map<DhtId, Record<DhtId, string>>()
  let stored = 0
  for (const [key, value] of yield* buildInitialDhtKeysPausably(config, workload)) {
    const owner = findKeyOwnerIndex(key, ids)
    for (let j = 0; j < Math.min(config.replicas, ids.length); j++) {
      const holder = ids[(owner + j) % ids.length] as DhtId
      const store = stores.get(holder)
      if (store === undefined) stores.set(holder, { [key]: value })
      else store[key] = value
    }
    if (++stored % ITEMS_BETWEEN_GENERATOR_YIELDS === 0) yield
  }
  return stores
}
