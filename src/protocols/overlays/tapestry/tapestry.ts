import { formatCount } from '../../../engine/text/plural.ts'
import { type DhtId, sortIdsAscending } from '../../dht/identifiers.ts'
import { handleQueryTimeout, sendOverlayJoinQuery } from '../forwarding.ts'
import { countIdsInRange } from '../idRanges.ts'
import type { OverlayAlgorithm } from '../overlay.ts'
import { createOverlayPeer, EMPTY_LIST, getPeerKeys } from '../peer.ts'
import { sharedPrefixLength } from '../prefix/digits.ts'
import { handlePrefixProbeTimeout, startPrefixRepair } from '../prefix/repair.ts'
import { computePrefixTable, getPrefixEntry, getPrefixEntryRanges } from '../prefix/table.ts'
import { tapestryListing } from './listing.ts'
import { handleTapestryMulticastTimeout } from './multicast.ts'
import { handleTapestryMessage, startTapestryTask, tapestryForwarder, tapestryTableMaintainer } from './node.ts'
import { findTapestryRoot, getTapestryNextHop, type TapestryState } from './routing.ts'

/**
 * Tapestry (Zhao et al. 2004): an object stays on its server, and each node on the path from the server to the object's
 * root stores a pointer to it.
 */
export const tapestryOverlay: OverlayAlgorithm<TapestryState> = {
  title: 'Tapestry',
  listing: tapestryListing,
  properties: ['NoFalseHoles', 'OneRoot'],
  router: { nextHop: getTapestryNextHop, waits: true, remembersDead: true },
  readsAnyReplica: true,
  parameters: ({ digitBits, backups }) => ({
    digitBits: `b = ${digitBits}`,
    backups: `${formatCount(backups, 'backup')} per entry`,
  }),
  initialState: (rules) => ({ ...createOverlayPeer(rules), table: EMPTY_LIST, pointers: Object.freeze({}) }),
  *computeStates(ids, rules, random) {
    const sorted = sortIdsAscending(ids)
    for (const id of ids)
      yield [
        id,
        {
          ...tapestryOverlay.initialState(rules),
          isMember: true,
          table: computePrefixTable(id, sorted, 1 + rules.backups, rules, random),
        },
      ]
  },
  startTask: startTapestryTask,
  join: sendOverlayJoinQuery,
  repair: (n, extraContacts, ctx) => startPrefixRepair(tapestryTableMaintainer, n, extraContacts, ctx),
  receive: handleTapestryMessage,
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'probe') handlePrefixProbeTimeout(tapestryTableMaintainer, n, waiting.to, ctx)
    else if (waiting.for === 'multicast') handleTapestryMulticastTimeout(n, waiting.newcomer, waiting.to, ctx)
    else handleQueryTimeout(tapestryForwarder, n, waiting, ctx)
  },
  contacts: (n) => tapestryTableMaintainer.contacts(n),
  tables: ({ table, pointers }) => ({ table, pointers }),
  groundTruthInput: (n) => n.keys,
  pointers: (n) => n.pointers,
  groundTruth(members, rules) {
    const sorted = sortIdsAscending(members.keys())
    const objects = [...members.values()].flatMap(getPeerKeys)

    const hasFalseHole = (n: TapestryState, self: DhtId) =>
      getPrefixEntryRanges(self, sorted, rules).some((ranges, row) =>
        ranges.some(
          (range, digit) =>
            range !== undefined &&
            countIdsInRange(sorted, range) > 0 &&
            !getPrefixEntry(n.table, row, digit).some((id) => members.has(id)),
        ),
      )

    /** All routes end at the same root if every other node forwards to a node that shares more digits with the root. */
    function leadsAstray(n: TapestryState, self: DhtId): boolean {
      const dead = tapestryOverlay.contacts(n).filter((id) => !members.has(id))
      return objects.some((object) => {
        const root = findTapestryRoot(object, sorted, rules) as DhtId
        const { next } = getTapestryNextHop(n, self, object, dead, EMPTY_LIST)
        return next !== root && sharedPrefixLength(next, root, rules) <= sharedPrefixLength(self, root, rules)
      })
    }

    return {
      ownerOf: (key) => findTapestryRoot(key, sorted, rules),
      // A table with no missing entry routes exactly like the global rule, so only other tables can violate `OneRoot`.
      violationsAt: (n, self) => (hasFalseHole(n, self) ? ['NoFalseHoles', leadsAstray(n, self) && 'OneRoot'] : []),
    }
  },
}
