import { ascending, type Id } from '../../dht/identifiers.ts'
import { askToJoin, queryTimedOut } from '../forwarding.ts'
import type { Overlay } from '../overlay.ts'
import { NONE, newPeer, storedKeys } from '../peer.ts'
import { sharedDigits } from '../prefix/digits.ts'
import { beginProbing, probeTimedOut } from '../prefix/repair.ts'
import { computedTable, entryAt, entryRanges } from '../prefix/table.ts'
import { countIn } from '../ranges.ts'
import { tapestryListing } from './listing.ts'
import { multicastTimedOut } from './multicast.ts'
import { tapestryForwarder, tapestryIsAsked, tapestryKeeper, tapestryReceives } from './node.ts'
import { rootOf, type TapestryState, tapestryHop } from './routing.ts'

/**
 * Tapestry (Zhao et al. 2004): an object stays on its server, and each node on the path from the server to the object's
 * root stores a pointer to it.
 */
export const tapestry: Overlay<TapestryState> = {
  title: 'Tapestry',
  listing: tapestryListing,
  properties: ['NoFalseHoles', 'OneRoot'],
  router: { nextHop: tapestryHop, waits: true, remembersDead: true },
  readsAnyReplica: true,
  parameters: ({ digitBits, backups }) => ({
    digitBits: `b = ${digitBits}`,
    backups: `${backups} ${backups === 1 ? 'backup' : 'backups'} per entry`,
  }),
  initialState: (rules) => ({ ...newPeer(rules), table: NONE, pointers: Object.freeze({}) }),
  *computeStates(ids, rules, random) {
    const sorted = ascending(ids)
    for (const id of ids)
      yield [
        id,
        {
          ...tapestry.initialState(rules),
          isMember: true,
          table: computedTable(id, sorted, 1 + rules.backups, rules, random),
        },
      ]
  },
  startTask: tapestryIsAsked,
  join: askToJoin,
  repair: (n, besides, ctx) => beginProbing(tapestryKeeper, n, besides, ctx),
  receive: tapestryReceives,
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'probe') probeTimedOut(tapestryKeeper, n, waiting.to, ctx)
    else if (waiting.for === 'multicast') multicastTimedOut(n, waiting.newcomer, waiting.to, ctx)
    else queryTimedOut(tapestryForwarder, n, waiting, ctx)
  },
  contacts: (n) => tapestryKeeper.contacts(n),
  tables: ({ table, pointers }) => ({ table, pointers }),
  groundTruthInput: (n) => n.keys,
  pointers: (n) => n.pointers,
  groundTruth(members, rules) {
    const sorted = ascending(members.keys())
    const objects = [...members.values()].flatMap(storedKeys)

    const hasFalseHole = (n: TapestryState, self: Id) =>
      entryRanges(self, sorted, rules).some((ranges, row) =>
        ranges.some(
          (range, digit) =>
            range !== undefined &&
            countIn(sorted, range) > 0 &&
            !entryAt(n.table, row, digit).some((id) => members.has(id)),
        ),
      )

    /** All routes end at the same root if every other node forwards to a node that shares more digits with the root. */
    function leadsAstray(n: TapestryState, self: Id): boolean {
      const dead = tapestry.contacts(n).filter((id) => !members.has(id))
      return objects.some((object) => {
        const root = rootOf(object, sorted, rules) as Id
        const { next } = tapestryHop(n, self, object, dead, NONE)
        return next !== root && sharedDigits(next, root, rules) <= sharedDigits(self, root, rules)
      })
    }

    return {
      ownerOf: (key) => rootOf(key, sorted, rules),
      // A table with no missing entry routes exactly like the global rule, so only other tables can violate `OneRoot`.
      violationsAt: (n, self) => (hasFalseHole(n, self) ? ['NoFalseHoles', leadsAstray(n, self) && 'OneRoot'] : []),
    }
  },
}
