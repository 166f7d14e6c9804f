import { type DhtId, inHalfOpenInterval, inOpenInterval } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { ChordState } from '../messages.ts'
import type { ChordFingerEligibilityRule, ChordSettings } from '../settings.ts'

const NOBODY: readonly DhtId[] = []

/** The settings that decide a query's next hop. */
export type ChordRoutingSettings = Pick<ChordSettings, 'routing' | 'bits' | 'fingerRule'>

/** Whether a lookup for `key` may jump from node `from` to node `to`. */
export function isAllowedFingerHop(to: DhtId, from: DhtId, key: DhtId, rule: ChordFingerEligibilityRule): boolean {
  return inOpenInterval(to, from, key) || (rule === 'atMostKey' && to === key && from !== key)
}

/**
 * Returns the routing settings of a join. A finger that equals the joining node is left over from before that node
 * crashed, so a join never follows it.
 */
export function routingSettingsForJoin({ routing, bits }: ChordRoutingSettings): ChordRoutingSettings {
  return { routing, bits, fingerRule: 'beforeKey' }
}

/** Formats the interval that `isAllowedFingerHop` tests: "(80, 42)" or "(80, 42]". */
export function formatEligibleFingerInterval(
  from: DhtId | string,
  key: DhtId | string,
  rule: ChordFingerEligibilityRule,
): string {
  return `(${from}, ${key}${rule === 'atMostKey' ? ']' : ')'}`
}

/**
 * One step of `n.find_successor(id)` (Stoica et al. 2003, figure 5): either the successor owns `id`, or the query goes
 * to the closest preceding node. Skips the nodes in `dead`, and returns null if no node is left.
 */
export function chooseChordNextHop(
  n: Readonly<ChordState>,
  self: DhtId,
  id: DhtId,
  settings: ChordRoutingSettings,
  dead: readonly DhtId[] = NOBODY,
): DhtNextHop | null {
  const successor = firstLiveSuccessor(n, dead)
  if (successor === null) return null
  if (inHalfOpenInterval(id, self, successor)) return { next: successor, owner: true }
  if (settings.routing === 'successor') return { next: successor, owner: false }
  return { next: closestPrecedingNode(n, self, id, successor, settings, dead), owner: false }
}

/**
 * Returns the first successor that is not known to be dead. If the whole successor list is dead, returns the nearest
 * finger that is not known to be dead. That finger may skip some live nodes (Stoica et al. 2003, section IV-E.3).
 */
function firstLiveSuccessor(n: Readonly<ChordState>, dead: readonly DhtId[]): DhtId | null {
  const { successor, backups, fingers } = n
  if (successor === null || dead.length === 0 || !dead.includes(successor)) return successor
  const isLive = (id: DhtId) => !dead.includes(id)
  return backups.find(isLive) ?? fingers.find(isLive) ?? null
}

/**
 * `n.closest_preceding_node(id)`: the last node before `id` among the fingers and the successor list
 * (Stoica et al. 2003, figure 5 and section IV-E.3). With the rule `atMostKey`, a node that equals `id` also counts.
 */
function closestPrecedingNode(
  { fingers, backups }: Readonly<ChordState>,
  self: DhtId,
  id: DhtId,
  successor: DhtId,
  { bits, fingerRule }: ChordRoutingSettings,
  dead: readonly DhtId[],
): DhtId {
  let best = successor
  const limit = fingerRule === 'atMostKey' ? id + 1 : id
  for (let i = Math.min(fingers.length - 1, furthestFinger(self, limit, bits)); i >= 0; i--) {
    const finger = fingers[i] as DhtId
    if (isAllowedFingerHop(finger, self, id, fingerRule) && !dead.includes(finger)) {
      best = finger
      break
    }
  }
  if (fingerRule === 'atMostKey' && best === id) return best
  for (let i = backups.length - 1; i >= 0; i--) {
    const backup = backups[i] as DhtId
    if (isAllowedFingerHop(backup, best, id, fingerRule) && !dead.includes(backup)) return backup
  }
  return best
}

/**
 * Returns the index of the highest finger that can lie before the key, or -1 if none can. Higher fingers need no test,
 * because finger i is at least 2^i identifiers away from the node.
 */
function furthestFinger(self: DhtId, key: DhtId, bits: number): number {
  // Finger i can precede the key only if 2^i ≤ key - self - 1, so the result is the position of that number's highest 1
  // bit. The left shift drops all but the lowest `bits` bits, which handles the wrap around the ring.
  const distance = (key - self - 1) << (32 - bits)
  return bits - 1 - Math.clz32(distance)
}
