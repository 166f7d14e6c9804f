import { formatHdfsFailure } from '../failures.ts'
import type { BalancerOutcome, BlockMove } from '../state.ts'

export const formatDiskUsage = (fraction: number) => `${Math.round(fraction * 100)}%`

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
