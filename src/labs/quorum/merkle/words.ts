import { counted } from '../../../protocols/quorum/words.ts'
import type { ShownComparison } from './comparison.ts'

const things = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`

/** "8 hashes and 1 value in 6 messages": what a comparison has sent so far. */
export function spentText({ hashes, copies, messages }: ShownComparison): string {
  return `${things(hashes, 'hash', 'hashes')} and ${counted(copies, 'value')} in ${counted(messages, 'message')}`
}

/** What a full exchange would send. */
export const fullText = ({ keys }: ShownComparison): string => `instead of ${counted(keys, 'value')}`
