import { formatCount } from '../../../engine/text/plural.ts'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'

/** Describes the data that a comparison has sent so far: "8 hashes and 1 value in 6 messages". */
export function formatAntiEntropyCost({ hashes, copies, messages }: MerkleComparisonViewModel): string {
  return `${formatCount(hashes, 'hash', 'hashes')} and ${formatCount(copies, 'value')} in ${formatCount(messages, 'message')}`
}

/** Returns a text such as "instead of 8 values". Only a finished comparison has saved the exchange of all values. */
export const formatCostOfSendingAllValues = ({ keys, done, isConfirming }: MerkleComparisonViewModel): string =>
  done || isConfirming ? `instead of ${formatCount(keys, 'value')}` : 'not finished'
