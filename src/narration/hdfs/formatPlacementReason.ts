import { withoutItems } from '../../engine/text/collections.ts'
import type { ChosenDatanodeWithReason } from '../../protocols/hdfs/namenode/replicaPlacement.ts'
import type { ReplicaPlacementReason } from '../../protocols/hdfs/state.ts'
import { formatTruncatedList } from '../../protocols/mapreduce/text/phrases.ts'

/** Returns a few words that say why a datanode was chosen for a replica, such as "different rack". */
export function formatPlacementReason(reason: ReplicaPlacementReason): string {
  switch (reason.kind) {
    case 'writer':
      return 'local to the writer'
    case 'roundRobin':
      return 'round robin'
    case 'sameRack':
      return `same rack as ${reason.node}`
    case 'otherRack':
      return 'different rack'
    case 'fewestReplicas':
      return 'rack with the fewest replicas'
    case 'requested':
      return 'requested rack'
    case 'fallback':
      return 'no node left in the preferred rack'
  }
}

/** These reasons are true only after the other datanodes have been chosen. */
const LATE_REASONS: readonly ReplicaPlacementReason['kind'][] = ['fallback', 'fewestReplicas']

/**
 * Lists datanodes with their reasons, in an order in which each reason is true. Under the default policy, it names the
 * rack that had no datanode left.
 */
export function formatPlacements(placements: readonly ChosenDatanodeWithReason[], isDefaultPolicy = false): string {
  const isLate = ({ reason }: ChosenDatanodeWithReason) => LATE_REASONS.indexOf(reason.kind)
  const sorted = placements.toSorted((a, b) => isLate(a) - isLate(b))
  const remote = placements.find(({ reason }) => reason.kind === 'otherRack')?.datanode
  const shortage = `no node left in ${remote ? `${remote}’s` : 'another'} rack`
  const format = ({ datanode, reason }: ChosenDatanodeWithReason) => {
    const isShortage = isDefaultPolicy && reason.kind === 'fallback' && datanode !== placements[0]?.datanode
    return `${datanode} (${isShortage ? shortage : formatPlacementReason(reason)})`
  }
  const extra = sorted.filter(({ reason }) => reason.kind === 'fewestReplicas')
  // The pipeline does not keep the order in which several extra replicas were chosen, so they share one reason.
  if (extra.length < 2) return formatTruncatedList(sorted.map(format), 4)
  const first = withoutItems(sorted, extra).map(format)
  const names = formatTruncatedList(extra.map(({ datanode }) => datanode))
  return `${first.join(', ')}, then ${names} (each in the eligible rack with the fewest replicas)`
}
