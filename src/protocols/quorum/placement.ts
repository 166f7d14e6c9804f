import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { QuorumConfig } from './config.ts'
import type { Name } from './messages.ts'

/**
 * Returns a function that gives a key's N replicas: those listed in the scenario, or else those chosen by consistent
 * hashing.
 */
export function placementOf({
  nodes,
  n,
  placement,
}: Pick<QuorumConfig, 'nodes' | 'n' | 'placement'>): (key: string) => readonly Name[] {
  const circle = nodes.map((name) => ({ name, at: position(name) })).sort((a, b) => (a.at < b.at ? -1 : 1))
  const known = new Map(Object.entries(placement))
  return (key) => {
    const replicas = known.get(key) ?? successors(circle, position(key), n)
    known.set(key, replicas)
    return replicas
  }
}

/**
 * Returns a function that gives a key's fallback nodes in order of preference (Dynamo 2007, section 4.6). They follow
 * the replicas on the ring. If the scenario lists the key's replicas, they follow the order of `nodes` instead.
 */
export function standInsOf(config: Pick<QuorumConfig, 'nodes' | 'n' | 'placement'>): (key: string) => readonly Name[] {
  const { nodes, placement } = config
  const homesOf = placementOf(config)
  const roundOf = placementOf({ nodes, n: nodes.length, placement: {} })
  return (key) => {
    const homes = homesOf(key)
    return (placement[key] === undefined ? roundOf(key) : nodes).filter((name) => !homes.includes(name))
  }
}

interface Point {
  readonly name: Name
  /** The SHA-1 of the name in hexadecimal, so that string order is the order on the ring. */
  readonly at: string
}

const position = (name: string): string => bytesToHex(sha1(utf8ToBytes(name)))

/**
 * Returns the first `count` nodes at or after a position on the ring (the preference list, Dynamo 2007, section 4.3).
 */
function successors(circle: readonly Point[], from: string, count: number): Name[] {
  const first = Math.max(
    circle.findIndex(({ at }) => at >= from),
    0,
  )
  return Array.from({ length: count }, (_, i) => (circle[(first + i) % circle.length] as Point).name)
}
