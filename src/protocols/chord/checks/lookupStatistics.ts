import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition, hasOverlappingGroups } from '../../../engine/network/partition.ts'
import { createMap, sampleEvenly } from '../../../engine/text/collections.ts'
import { type DhtId, findKeyOwner, findKeyOwnerIndex, sortIdsAscending } from '../../dht/identifiers.ts'
import { type OverlayRouter, simulateDhtLookup } from '../../dht/simulateLookup.ts'
import type { ChordState } from '../messages.ts'
import { chooseChordNextHop } from '../node/routing.ts'
import type { ChordSettings } from '../settings.ts'
import { isInOwnKeyRange, successorListOf } from '../state.ts'

/** The hop counts and the success rate that lookups would have with the nodes' current pointers. */
export interface ChordLookupStatistics {
  /** The mean number of hops of the lookups that finish, including the last hop to the owner. */
  readonly meanHops: number
  /** The mean path length as Stoica et al. 2003 count it, without the last hop to the owner. */
  readonly meanForwardings: number
  /** The fraction of the finished lookups that take 0 hops, 1 hop, and so on. */
  readonly hopShares: readonly number[]
  /** The fraction of lookups that end at the correct live node, from 0 to 1. */
  readonly found: number
  /** Whether every live node looked up every key. False if nodes or keys were sampled. */
  readonly complete: boolean
}

type Rules = Pick<ChordSettings, 'routing' | 'fingerRule' | 'bits' | 'looksAtItself' | 'waits' | 'size' | 'mode'>

/** The maximum number of start nodes, and of key ranges, in a sample. */
const MAX_SAMPLES = 96
/**
 * The approximate limit on the total hops of all simulated lookups. It keeps the measurement fast, because views repeat
 * it at every step.
 */
const MAX_TOTAL_HOPS = 200_000

/**
 * Simulates lookups from every live node for every key with the protocol's own `chooseChordNextHop`. Pointers do not change
 * during a lookup. Crashed nodes and the nodes beyond a partition do not answer.
 *
 * Returns undefined without a live node, and if the groups of a partition overlap.
 */
export function measureChordLookups(world: World<ChordState>, rules: Rules): ChordLookupStatistics | undefined {
  const { networkPartition } = world
  const all = sortIdsAscending(world.addresses as readonly DhtId[])
  const ring = createMap(all, (id) => stateIfLiveRingMember(world, id))
  const live = all.filter((id) => ring.get(id) !== undefined)
  if (live.length === 0 || (networkPartition && hasOverlappingGroups(networkPartition))) return undefined
  const expected = rules.routing === 'finger' ? Math.log2(live.length) : live.length / 2
  const limit = Math.min(MAX_SAMPLES, Math.floor(Math.sqrt(MAX_TOTAL_HOPS / Math.max(1, expected))))
  const starts = sampleEvenly(live, limit)
  const knownIds = listKnownIds(ring)
  const ends = sampleEvenly(knownIds, limit)
  const ranges = ends.flatMap((end) => splitKeyRange(end, knownIds, rules))
  const router = createChordRouter(rules)
  let walks = 0
  let ended = 0
  let hops = 0
  let forwardings = 0
  let correct = 0
  const countsByHops: (number | undefined)[] = []
  for (const from of starts) {
    const reachable = networkPartition
      ? new Map([...ring].filter(([id]) => !areSeparatedByPartition(networkPartition, from, id)))
      : ring
    for (const { key, keys } of ranges) {
      walks += keys
      const end = simulateDhtLookup(reachable, from, key, router)
      if (end === undefined) continue
      ended += keys
      hops += keys * end.hops
      countsByHops[end.hops] = (countsByHops[end.hops] ?? 0) + keys
      forwardings += keys * Math.max(0, end.hops - 1)
      if (end.owner === findKeyOwner(key, live)) correct += keys
    }
  }
  const complete = starts.length === live.length && ends.length === knownIds.length
  const mean = (sum: number) => (ended === 0 ? 0 : sum / ended)
  const hopShares = Array.from(countsByHops, (count = 0) => mean(count))
  return { hopShares, meanHops: mean(hops), meanForwardings: mean(forwardings), found: correct / walks, complete }
}

/** A successor list of the corrected protocol can contain identifiers that belong to no node. */
function listKnownIds(ring: ReadonlyMap<DhtId, ChordState | undefined>): DhtId[] {
  const ids = new Set(ring.keys())
  for (const state of ring.values()) for (const id of state ? successorListOf(state) : []) ids.add(id)
  return sortIdsAscending(ids)
}

/**
 * Returns one key for all keys that take the same path, with their number. These are the keys between two known
 * identifiers, except that a key which equals a node has its own path if a lookup may jump to that node.
 */
function splitKeyRange(end: DhtId, knownIds: readonly DhtId[], { size, fingerRule }: Rules) {
  const before = knownIds.at(findKeyOwnerIndex(end, knownIds) - 1) as DhtId
  const keys = (end - before + size) % size || size
  if (fingerRule !== 'atMostKey' || keys === 1) return [{ key: end, keys }]
  return [
    { key: (end - 1 + size) % size, keys: keys - 1 },
    { key: end, keys: 1 },
  ]
}

/** Formats a fraction as a percentage, such as "97.3%". Only exactly 0 and 1 give 0% and 100%, so 0.9999 becomes "99.9%". */
export function formatLookupSuccessRate(share: number): string {
  if (share === 1) return '100%'
  return `${Math.min(Math.max(100 * share, share === 0 ? 0 : 0.1), 99.9).toFixed(1)}%`
}

/** Returns the state of a node if it is running and has joined a ring. */
export function stateIfLiveRingMember(world: World<ChordState>, id: DhtId): ChordState | undefined {
  const state = isNodeUp(world, id) ? world.state(id) : undefined
  return state?.successor == null ? undefined : state
}

/** Adapts Chord's routing step to the router interface that all overlays share. */
export function createChordRouter(rules: Rules): OverlayRouter<ChordState> {
  return {
    nextHop(n, self, key, dead) {
      const owns =
        (rules.fingerRule === 'atMostKey' && key === self) || (rules.looksAtItself && isInOwnKeyRange(key, n, self))
      return owns ? { next: self, owner: true } : chooseChordNextHop(n, self, key, rules, dead)
    },
    waits: rules.waits,
    remembersDead: rules.mode === 'iterative',
  }
}
