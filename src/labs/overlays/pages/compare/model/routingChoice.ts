import {
  type DhtLookupHop,
  type DhtLookupRun,
  getNodesReachedUpToStep,
} from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import { type DhtId, sortIdsAscending } from '../../../../../protocols/dht/identifiers.ts'
import { getPastryNextHop, type PastryNodeState } from '../../../../../protocols/overlays/pastry/routing.ts'
import { getIdDigit } from '../../../../../protocols/overlays/prefix/digits.ts'
import type { PrefixRoutingNodeState } from '../../../../../protocols/overlays/prefix/repair.ts'
import { findRoutingTablePosition } from '../../../../../protocols/overlays/prefix/table.ts'

/** The part of a Pastry or Tapestry node's routing state from which the next hop was chosen. */
export interface PrefixNextHopCandidates {
  readonly title: string
  /** The node in each entry. Undefined means that the entry is empty. */
  readonly cells: readonly (DhtId | undefined)[]
}

export function getPrefixNextHopCandidates(
  run: DhtLookupRun,
  { from, to, step }: DhtLookupHop,
): PrefixNextHopCandidates {
  const { name, testbed, queries, key, workload } = run
  const n = testbed.tables.get(from) as PrefixRoutingNodeState
  if (name === 'pastry') {
    const dead = queries.filter((leg) => leg.isUnanswered && leg.step < step).map((leg) => leg.to)
    const { by } = getPastryNextHop(
      n as PastryNodeState,
      from,
      key,
      dead,
      getNodesReachedUpToStep(run, step - 1).slice(0, -1),
    )
    if (by === 'leaves') return { title: 'leaf set', cells: sortIdsAscending((n as PastryNodeState).leaves) }
    if (by === 'rare') return { title: 'closer node', cells: [to] }
  }
  const { row } = findRoutingTablePosition(from, to, workload)
  const own = getIdDigit(from, row, workload)
  const cells = (n.table[row] ?? []).map((entry, digit) => (digit === own ? from : entry.includes(to) ? to : entry[0]))
  return { title: `row ${row}`, cells }
}
