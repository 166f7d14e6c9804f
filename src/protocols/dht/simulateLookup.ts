import type { DhtId } from './identifiers.ts'

/** The node that a query goes to next. `owner` is true if the sender believes that `next` owns the key. */
export interface DhtNextHop {
  readonly next: DhtId
  readonly owner: boolean
}

/** The routing rule of an overlay. Each node uses only its own state `S`. */
export interface OverlayRouter<S> {
  /**
   * Returns the next hop of a lookup, or null if the node has no route.
   *
   * @param dead the nodes that did not answer, which are skipped.
   * @param before the nodes that the query has already visited.
   */
  nextHop(n: S, self: DhtId, key: DhtId, dead: readonly DhtId[], before: readonly DhtId[]): DhtNextHop | null
  /** Whether a node detects by timeout that the next hop is dead. If not, the query is lost. */
  readonly waits: boolean
  /** Whether the list of dead nodes is passed along with the query. If not, each node must detect them again. */
  readonly remembersDead: boolean
}

/**
 * A simulated lookup counts as failed after this many hops. A longer lookup is either in a loop, or is visiting every
 * node of a very large ring.
 */
const MAX_HOPS = 4096

/**
 * Simulates one lookup on fixed routing tables, without messages. A node that has no state in `members` counts as dead.
 * Returns undefined if the lookup would fail.
 */
export function simulateDhtLookup<S>(
  members: ReadonlyMap<DhtId, S | undefined>,
  from: DhtId,
  key: DhtId,
  router: OverlayRouter<S>,
): { readonly owner: DhtId; readonly hops: number } | undefined {
  const before: DhtId[] = []
  const dead: DhtId[] = []
  for (let at = from; before.length < MAX_HOPS;) {
    const hop = router.nextHop(members.get(at) as S, at, key, dead, before)
    if (hop === null) return undefined
    if (members.get(hop.next) === undefined) {
      if (!router.waits || dead.includes(hop.next)) return undefined
      dead.push(hop.next)
      continue
    }
    if (hop.next !== at) before.push(at)
    if (hop.owner) return { owner: hop.next, hops: before.length }
    if (hop.next === at) return undefined
    if (!router.remembersDead && dead.length > 0) dead.length = 0
    at = hop.next
  }
  return undefined
}
