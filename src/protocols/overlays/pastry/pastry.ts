import { createArray, withoutItem } from '../../../engine/text/collections.ts'
import { type DhtId, findKeyOwnerIndex, sortIdsAscending } from '../../dht/identifiers.ts'
import { sendOverlayJoinQuery } from '../forwarding.ts'
import type { OverlayAlgorithm } from '../overlay.ts'
import { createEmptyOverlayNodeState, EMPTY_LIST } from '../peer.ts'
import { computePrefixRoutingTable } from '../prefix/table.ts'
import type { OverlaySettings } from '../settings.ts'
import { pastryPseudocode } from './listing.ts'
import { handlePastryMessage, pastryQueryHandlers, pastryTableHandlers } from './node.ts'
import {
  findNumericallyClosestId,
  getPastryContacts,
  getPastryNextHop,
  type PastryNodeState,
  selectLeafSet,
} from './routing.ts'

/** Pastry (Rowstron and Druschel 2001): a key belongs to the numerically closest node. */
export const pastryOverlayAlgorithm: OverlayAlgorithm<PastryNodeState> = {
  title: 'Pastry',
  listing: pastryPseudocode,
  properties: ['LeafSetsRight'],
  router: { nextHop: getPastryNextHop, waits: true, remembersDead: true },
  readsAnyReplica: false,
  parameters: ({ digitBits, leaves }) => ({ digitBits: `b = ${digitBits}`, leaves: `leaf set of ${leaves}` }),
  initialState: (rules) => ({ ...createEmptyOverlayNodeState(rules), table: EMPTY_LIST, leaves: EMPTY_LIST }),
  computeTables(ids, rules, random) {
    const sorted = sortIdsAscending(ids)
    return (id) => ({
      table: computePrefixRoutingTable(id, sorted, 1, rules, random),
      leaves: computeLeafSet(id, sorted, rules),
    })
  },

  startTask: pastryQueryHandlers.start,
  join: sendOverlayJoinQuery,
  repair: pastryTableHandlers.startRepair,
  receive: handlePastryMessage,
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'probe') pastryTableHandlers.onProbeTimeout(n, waiting.to, ctx)
    else pastryQueryHandlers.onTimeout(n, waiting, ctx)
  },
  contacts: getPastryContacts,
  tables: ({ leaves, table }) => ({ leaves, table }),
  groundTruth(members, rules) {
    const sorted = sortIdsAscending(members.keys())
    return {
      ownerOf: (key) =>
        sorted.length === 0 ? undefined : findNumericallyClosestId(key, getNodesAround(key, sorted, 1), rules.bits),
      violationsAt: (n, self) => [n.leaves.join() !== computeLeafSet(self, sorted, rules).join() && 'LeafSetsRight'],
    }
  },
}

/** Returns the first node at or after `id`, and `reach` nodes on each side of that node. */
function getNodesAround(id: DhtId, sorted: readonly DhtId[], reach: number): readonly DhtId[] {
  if (sorted.length <= 2 * reach) return sorted
  const first = findKeyOwnerIndex(id, sorted) - reach
  return createArray(2 * reach + 1, (i) => sorted.at((first + i) % sorted.length) as DhtId)
}

function computeLeafSet(self: DhtId, sorted: readonly DhtId[], rules: OverlaySettings): readonly DhtId[] {
  return selectLeafSet(self, withoutItem(getNodesAround(self, sorted, rules.leaves / 2), self), rules)
}
