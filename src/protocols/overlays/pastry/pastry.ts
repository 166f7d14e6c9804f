import { ascending, type Id, ownerIndex } from '../../dht/identifiers.ts'
import { askToJoin, queryTimedOut, setOut } from '../forwarding.ts'
import type { Overlay } from '../overlay.ts'
import { NONE, newPeer } from '../peer.ts'
import { beginProbing, probeTimedOut } from '../prefix/repair.ts'
import { computedTable } from '../prefix/table.ts'
import type { Rules } from '../rules.ts'
import { pastryListing } from './listing.ts'
import { pastryForwarder, pastryKeeper, pastryReceives } from './node.ts'
import { closestTo, leavesAmong, type PastryState, pastryContacts, pastryHop } from './routing.ts'

/** Pastry (Rowstron and Druschel 2001): a key belongs to the numerically closest node. */
export const pastry: Overlay<PastryState> = {
  title: 'Pastry',
  listing: pastryListing,
  properties: ['LeafSetsRight'],
  router: { nextHop: pastryHop, waits: true, remembersDead: true },
  readsAnyReplica: false,
  parameters: ({ digitBits, leaves }) => ({ digitBits: `b = ${digitBits}`, leaves: `leaf set of ${leaves}` }),
  initialState: (rules) => ({ ...newPeer(rules), table: NONE, leaves: NONE }),
  *computeStates(ids, rules, random) {
    const sorted = ascending(ids)
    for (const id of ids) {
      yield [
        id,
        {
          ...newPeer(rules),
          isMember: true,
          table: computedTable(id, sorted, 1, rules, random),
          leaves: rightLeaves(id, sorted, rules),
        },
      ]
    }
  },
  startTask: (n, errand, ctx) => setOut(pastryForwarder, n, errand, ctx),
  join: askToJoin,
  repair: (n, besides, ctx) => beginProbing(pastryKeeper, n, besides, ctx),
  receive: pastryReceives,
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'probe') probeTimedOut(pastryKeeper, n, waiting.to, ctx)
    else queryTimedOut(pastryForwarder, n, waiting, ctx)
  },
  contacts: pastryContacts,
  tables: ({ leaves, table }) => ({ leaves, table }),
  groundTruth(members, rules) {
    const sorted = ascending(members.keys())
    return {
      ownerOf: (key) => (sorted.length === 0 ? undefined : closestTo(key, around(key, sorted, 1), rules.bits)),
      violationsAt: (n, self) => [n.leaves.join() !== rightLeaves(self, sorted, rules).join() && 'LeafSetsRight'],
    }
  },
}

/** Returns the first node at or after `id`, and `reach` nodes on each side of that node. */
function around(id: Id, sorted: readonly Id[], reach: number): readonly Id[] {
  if (sorted.length <= 2 * reach) return sorted
  const first = ownerIndex(id, sorted) - reach
  return Array.from({ length: 2 * reach + 1 }, (_, i) => sorted.at((first + i) % sorted.length) as Id)
}

function rightLeaves(self: Id, sorted: readonly Id[], rules: Rules): readonly Id[] {
  return leavesAmong(
    self,
    around(self, sorted, rules.leaves / 2).filter((id) => id !== self),
    rules,
  )
}
