import type { PastryNodeState } from '../../../protocols/overlays/pastry/routing.ts'
import { getPastryNextHop } from '../../../protocols/overlays/pastry/routing.ts'
import type { OverlayKeyOperation } from '../../../protocols/overlays/peer.ts'
import { getIdDigit } from '../../../protocols/overlays/prefix/digits.ts'
import { findRoutingTablePosition } from '../../../protocols/overlays/prefix/table.ts'
import type { TapestryNodeState } from '../../../protocols/overlays/tapestry/routing.ts'
import type { VisitedOverlayNode } from './requestProgress.ts'

/** The reason why a Pastry or Tapestry node chose its next hop. */
export interface PrefixNextHopReason {
  readonly label: string
  /** Where the node found the next hop: a routing table row (by number), the leaf set, or the pointers. */
  readonly source?: number | 'leaves' | 'pointers'
}

export function getPrefixNextHopReason(
  { id, state, forwarded }: VisitedOverlayNode,
  errand: OverlayKeyOperation,
): PrefixNextHopReason {
  const { rules } = state
  const isPastry = rules.overlay === 'pastry'
  if (forwarded === undefined) {
    if (isPastry) return { label: 'closest node' }
    if (errand.do === 'get' && errand.key in state.keys) return { label: 'the server' }
    return { label: errand.do === 'join' ? 'the surrogate' : 'the root' }
  }
  const { to, query } = forwarded
  const { row, digit } = findRoutingTablePosition(id, to, rules)
  if (isPastry) {
    const { by } = getPastryNextHop(state as PastryNodeState, id, errand.key, query.dead, query.path)
    if (by === 'table') return { label: `row ${row}`, source: row }
    if (by === 'leaves') return { label: 'leaf set', source: 'leaves' }
    return { label: 'closer node', source: (state as PastryNodeState).leaves.includes(to) ? 'leaves' : row }
  }
  if (errand.do === 'get' && (state as TapestryNodeState).pointers[errand.key]?.includes(to))
    return { label: 'pointer', source: 'pointers' }
  return { label: digit === getIdDigit(errand.key, row, rules) ? `row ${row}` : `row ${row}, next digit`, source: row }
}
