import { formatQuorumCount } from '../../../protocols/quorum/words.ts'
import type { ShownComparison } from './comparison.ts'

const things = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`

/** Describes the data that a comparison has sent so far: "8 hashes and 1 value in 6 messages". */
export function spentText({ hashes, copies, messages }: ShownComparison): string {
  return `${things(hashes, 'hash', 'hashes')} and ${formatQuorumCount(copies, 'value')} in ${formatQuorumCount(messages, 'message')}`
}

/** Describes the number of values that a full exchange would send. */
export const fullText = ({ keys }: ShownComparison): string => `instead of ${formatQuorumCount(keys, 'value')}`
