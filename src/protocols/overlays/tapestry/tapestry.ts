import { formatCount } from '../../../engine/text/plural.ts'
import { type DhtId, sortIdsAscending } from '../../dht/identifiers.ts'
import { sendOverlayJoinQuery } from '../forwarding.ts'
import { countIdsInRange } from '../idRanges.ts'
import type { OverlayAlgorithm } from '../overlay.ts'
import { createEmptyOverlayNodeState, EMPTY_LIST, getKeysStoredOnOverlayNode } from '../peer.ts'
import { sharedPrefixLength } from '../prefix/digits.ts'
import { computePrefixRoutingTable, getIdRangesOfTableEntries, getRoutingTableEntry } from '../prefix/table.ts'
import { tapestryPseudocode } from './listing.ts'
import { handleTapestryMulticastTimeout } from './multicast.ts'
import {
  handleTapestryMessage,
  startTapestryKeyOperation,
  tapestryQueryHandlers,
  tapestryTableHandlers,
} from './node.ts'
import { findTapestryRoot, getTapestryNextHop, type TapestryNodeState } from './routing.ts'

/**
 * Tapestry (Zhao et al. 2004): an object stays on its server, and each node on the path from the server to the object's
 * root stores a pointer to it.
 */
export const tapestryOverlayAlgorithm: OverlayAlgorithm<TapestryNodeState> = {
  title: 'Tapestry',
  listing: tapestryPseudocode,
  properties: ['NoFalseHoles', 'OneRoot'],
  router: { nextHop: getTapestryNextHop, waits: true, remembersDead: true },
  readsAnyReplica: true,
  parameters: ({ digitBits, backups }) => ({
    digitBits: `b = ${digitBits}`,
    backups: `${formatCount(backups, 'backup')} per entry`,
  }),
  initialState: (rules) => ({ ...createEmptyOverlayNodeState(rules), table: EMPTY_LIST, pointers: Object.freeze({}) }),
  computeTables(ids, rules, random) {
    const sorted = sortIdsAscending(ids)
    return (id) => ({ table: computePrefixRoutingTable(id, sorted, 1 + rules.backups, rules, random) })
  },
  startTask: startTapestryKeyOperation,
  join: sendOverlayJoinQuery,
  repair: tapestryTableHandlers.startRepair,
  receive: handleTapestryMessage,
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'probe') tapestryTableHandlers.onProbeTimeout(n, waiting.to, ctx)
    else if (waiting.for === 'multicast') handleTapestryMulticastTimeout(n, waiting.newcomer, waiting.to, ctx)
    else tapestryQueryHandlers.onTimeout(n, waiting, ctx)
  },
  contacts: (n) => n.table.flat(2),
  tables: ({ table, pointers }) => ({ table, pointers }),
  groundTruthInput: (n) => n.keys,
  pointers: (n) => n.pointers,
  groundTruth(members, rules) {
    const sorted = sortIdsAscending(members.keys())
    const objects = [...members.values()].flatMap(getKeysStoredOnOverlayNode)

    const hasFalseHole = (n: TapestryNodeState, self: DhtId) =>
      getIdRangesOfTableEntries(self, sorted, rules).some((ranges, row) =>
        ranges.some(
          (range, digit) =>
            range !== undefined &&
            countIdsInRange(sorted, range) > 0 &&
            !getRoutingTableEntry(n.table, row, digit).some((id) => members.has(id)),
        ),
      )

    /**
     * Whether this node routes some object in the wrong direction. A correct hop reaches the object's root, or a node
     * that shares more digits with the root than this node does.
     */
    function leadsAstray(n: TapestryNodeState, self: DhtId): boolean {
      const dead = tapestryOverlayAlgorithm.contacts(n).filter((id) => !members.has(id))
      return objects.some((object) => {
        const root = findTapestryRoot(object, sorted, rules) as DhtId
        const { next } = getTapestryNextHop(n, self, object, dead)
        return next !== root && sharedPrefixLength(next, root, rules) <= sharedPrefixLength(self, root, rules)
      })
    }

    return {
      ownerOf: (key) => findTapestryRoot(key, sorted, rules),
      // A node with a complete routing table always routes toward the correct root. So `OneRoot` is checked only if an
      // entry is missing.
      violationsAt: (n, self) => (hasFalseHole(n, self) ? ['NoFalseHoles', leadsAstray(n, self) && 'OneRoot'] : []),
    }
  },
}
