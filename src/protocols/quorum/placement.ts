import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { createArray, withoutItems } from '../../engine/text/collections.ts'
import { getOrCompute } from '../collections.ts'
import type { QuorumConfig } from './config.ts'
import type { QuorumNodeName } from './messages.ts'

type PlacementConfig = Pick<QuorumConfig, 'nodes' | 'n' | 'placement'>
type NodesOfKey = (key: string) => readonly QuorumNodeName[]

/**
 * Returns a function that gives a key's N replicas: those listed in the scenario, or else those chosen by consistent
 * hashing.
 */
export function createReplicaPlacement({ nodes, n, placement }: PlacementConfig): NodesOfKey {
  const ring = nodes.map((name) => ({ name, at: hashToRing(name) })).sort((a, b) => (a.at < b.at ? -1 : 1))
  const known = new Map(Object.entries(placement))
  return (key) => {
    return getOrCompute(known, key, () => successors(ring, hashToRing(key), n))
  }
}

/**
 * Returns a function that gives a key's fallback nodes in order of preference (Dynamo 2007, section 4.6). Normally,
 * these are the nodes that come after the key's replicas on the hash ring. If the scenario places the key explicitly,
 * they are the remaining nodes in the order of `nodes`.
 */
export function createFallbackPlacement(config: PlacementConfig): NodesOfKey {
  const { nodes, placement } = config
  const homesOf = createReplicaPlacement(config)
  const preferenceListOf = createReplicaPlacement({ nodes, n: nodes.length, placement: {} })
  return (key) => {
    const homes = homesOf(key)
    return withoutItems(placement[key] === undefined ? preferenceListOf(key) : nodes, homes)
  }
}

interface RingPosition {
  readonly name: QuorumNodeName
  /** The SHA-1 of the name in hexadecimal, so that string order is the order on the ring. */
  readonly at: string
}

const hashToRing = (name: string): string => bytesToHex(sha1(utf8ToBytes(name)))

/**
 * Returns the first `count` nodes at or after a position on the ring (the preference list, Dynamo 2007, section 4.3).
 */
function successors(ring: readonly RingPosition[], from: string, count: number): QuorumNodeName[] {
  const first = Math.max(
    ring.findIndex(({ at }) => at >= from),
    0,
  )
  return createArray(count, (i) => (ring[(first + i) % ring.length] as RingPosition).name)
}
