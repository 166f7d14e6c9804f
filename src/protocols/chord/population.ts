import type { RandomStream } from '../../engine/kernel/random.ts'
import { atOnce, distinctInSlices, SLICE } from '../dht/distinct.ts'
import { firstKeys } from '../dht/firstKeys.ts'
import { ascending, type Id, ownerIndex } from '../dht/identifiers.ts'
import { hashedIdentifiers } from '../dht/naming.ts'
import type { ChordConfig } from './config.ts'
import { FingerSweep } from './fingerSweep.ts'
import type { ChordState } from './messages.ts'
import { emptyState, setSuccessors, storeKeys } from './state.ts'

/**
 * Yields the initial nodes in ascending order. They form a correct ring with full successor lists and finger tables,
 * and each key is on its owner and its replicas (slides 9, 10, 29 to 31). `config.state` overrides the pointers of
 * individual nodes.
 */
export function* population(config: ChordConfig, workload: RandomStream): Generator<[Id, ChordState]> {
  for (const member of populationInSlices(config, workload)) if (member !== undefined) yield member
}

/**
 * Like `chordInitialNodes`, for callers that must not block. Yields `undefined` after every `ITEMS_PER_SLICE` random
 * numbers or keys, until the first node is ready.
 */
export function* populationInSlices(
  config: ChordConfig,
  workload: RandomStream,
): Generator<[Id, ChordState] | undefined> {
  const ids = yield* identifiersInSlices(config, workload)
  const stores = yield* keyStores(config, ids, workload)
  const fingers = new FingerSweep(ids, config.bits)
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] as Id
    const state = emptyState()
    const given = config.state?.[id]
    setSuccessors(state, given?.successors ?? following(ids, i, config.successors), config.successors)
    state.predecessor = given === undefined ? (ids[(i - 1 + ids.length) % ids.length] as Id) : given.predecessor
    state.fingers = Object.freeze(fingers.next(id))
    const keys = stores.get(id)
    if (keys !== undefined) storeKeys(state, keys)
    yield [id, state]
  }
}

/** Returns the `count` identifiers after `index`, wrapping around as often as necessary. */
function following(ids: readonly Id[], index: number, count: number): Id[] {
  const list: Id[] = []
  for (let j = 1; j <= count; j++) list.push(ids[(index + j) % ids.length] as Id)
  return list
}

/** Returns the initial node identifiers in ascending order, either as listed in the scenario or generated. */
export function identifiers(
  config: Pick<ChordConfig, 'nodes' | 'bits'> & { readonly virtualNodes?: number },
  workload: RandomStream,
): Id[] {
  return atOnce(identifiersInSlices(config, workload))
}

function* identifiersInSlices(
  config: Pick<ChordConfig, 'nodes' | 'bits'> & { readonly virtualNodes?: number },
  workload: RandomStream,
): Generator<undefined, Id[]> {
  const { nodes, bits, virtualNodes = 1 } = config
  if (Array.isArray(nodes)) return ascending(nodes as readonly Id[])
  const { count, placement } = nodes as { count: number; placement?: 'hash' | 'even' | 'random' }
  const size = 2 ** bits
  const wanted = count * virtualNodes
  if (placement === 'even') return Array.from({ length: wanted }, (_, i) => Math.floor((i * size) / wanted))
  if (placement === 'hash') return hashed(count, virtualNodes, bits)
  return ascending(yield* distinctInSlices(wanted, size, workload))
}

/** Caches the last hashed ring, because every branch and edit of a run starts with the same nodes. */
let lastHashed: { readonly name: string; readonly ids: Id[] } | undefined

function hashed(count: number, virtualNodes: number, bits: number): Id[] {
  const name = `${count}/${virtualNodes}/${bits}`
  if (lastHashed?.name !== name) {
    lastHashed = {
      name,
      ids: ascending([...hashedIdentifiers(count, virtualNodes, bits)].map(([, id]) => id)),
    }
  }
  return lastHashed.ids
}

/** Returns the keys of each node: the keys that it owns, and replicas of its predecessors' keys. */
function* keyStores(
  config: ChordConfig,
  ids: readonly Id[],
  workload: RandomStream,
): Generator<undefined, Map<Id, Record<Id, string>>> {
  const stores = new Map<Id, Record<Id, string>>()
  let stored = 0
  for (const [key, value] of yield* firstKeys(config, workload)) {
    const owner = ownerIndex(key, ids)
    for (let j = 0; j < Math.min(config.replicas, ids.length); j++) {
      const holder = ids[(owner + j) % ids.length] as Id
      const store = stores.get(holder)
      if (store === undefined) stores.set(holder, { [key]: value })
      else store[key] = value
    }
    if (++stored % SLICE === 0) yield
  }
  return stores
}
