import { formatQuorumCount } from '../../../protocols/quorum/narrationText.ts'
import type { MerkleComparisonView } from './merkleComparison.ts'

const formatCountWithNoun = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`

/** Describes the data that a comparison has sent so far: "8 hashes and 1 value in 6 messages". */
export function formatAntiEntropyCost({ hashes, copies, messages }: MerkleComparisonView): string {
  return `${formatCountWithNoun(hashes, 'hash', 'hashes')} and ${formatQuorumCount(copies, 'value')} in ${formatQuorumCount(messages, 'message')}`
}

/** Describes the number of values that a full exchange would send. */
export const formatFullExchangeCost = ({ keys }: MerkleComparisonView): string =>
  `instead of ${formatQuorumCount(keys, 'value')}`
