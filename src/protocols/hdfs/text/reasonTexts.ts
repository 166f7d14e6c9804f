import { formatHdfsFailure } from '../failures.ts'
import type { BalancerOutcome, BlockMove, PlacementReason } from '../state.ts'

export const formatDiskUsage = (fraction: number) => `${Math.round(fraction * 100)}%`

/** Returns a few words that say why a datanode was chosen for a replica, such as "different rack". */
export function formatPlacementReason(reason: PlacementReason): string {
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
    case 'fallback':
      return 'has free space'
  }
}

export function formatBlockMoveReason({ from, to, reason }: BlockMove): string {
  const { sourceUse, targetUse, meanUse, isSameRack } = reason
  return `${from} is ${formatDiskUsage(sourceUse)} full and ${to} is ${formatDiskUsage(targetUse)} full; the average is ${formatDiskUsage(meanUse)}${isSameRack ? '. Both datanodes are in the same rack' : ''}`
}

export function formatBalancerOutcome(outcome: BalancerOutcome): string {
  switch (outcome.kind) {
    case 'balanced':
      return `every disk is between ${formatDiskUsage(Math.max(0, outcome.meanUse - 0.1))} and ${formatDiskUsage(Math.min(1, outcome.meanUse + 0.1))} full`
    case 'alreadyBalanced':
      return `${formatBalancerOutcome({ ...outcome, kind: 'balanced' })}, so no block needs to move`
    case 'noMovableBlock':
      return 'no block can be moved'
    case 'noProgress':
      return `no block was moved in ${outcome.rounds} rounds`
    case 'crashed':
      return formatHdfsFailure(outcome)
  }
}
