import { formatCount } from '../../../engine/text/plural.ts'
import type { MerkleComparisonView } from './merkleComparison.ts'

/** Describes the data that a comparison has sent so far: "8 hashes and 1 value in 6 messages". */
export function formatAntiEntropyCost({ hashes, copies, messages }: MerkleComparisonView): string {
  return `${formatCount(hashes, 'hash', 'hashes')} and ${formatCount(copies, 'value')} in ${formatCount(messages, 'message')}`
}

/** Describes the number of values that a full exchange would send. */
export const formatCostOfSendingAllValues = ({ keys }: MerkleComparisonView): string =>
  `instead of ${formatCount(keys, 'value')}`
