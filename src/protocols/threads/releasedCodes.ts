import { typedObjectKeys } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'

// These strings look like English, but they are identifiers and must never be reworded. They appear in results, in the
// expected outcomes of scenario files, and in the hash of a run. All other code represents an outcome as a
// `ThreadsOutcome` object.

/** The codes of the safety violations that a line can cause. */
export const THREAD_VIOLATION_CODES = {
  lostUpdate: 'an update is lost',
  tooManyInside: 'too many are inside',
  missingItem: 'there was no item to take',
  earlyRead: 'a part is read too early',
  lateRead: 'a part is read too late',
  sharedChair: 'two sit on one chair',
  bufferOverflow: 'the buffer overflows',
  bufferUnderflow: 'the buffer was empty',
  misplacedResult: 'results are mixed up',
  duplicateJob: 'a job is done twice',
} as const

export type ThreadViolation = keyof typeof THREAD_VIOLATION_CODES

/** The codes of the outcomes that contain no number. */
export const THREADS_OUTCOME_CODES = {
  ...THREAD_VIOLATION_CODES,
  deadlock: 'deadlock',
  threadKilled: 'a thread was killed',
  unservedCustomer: 'a customer is never served',
  withinCapacity: 'never more than two inside',
  allItemsTaken: 'each gets an item',
  allPartsRead: 'all read finished parts',
  allAte: 'all have eaten',
  allSmoked: 'all have smoked',
  allItemsConsumed: 'every item is consumed',
  resultsInPlace: 'each result is in its place',
  eachJobOnce: 'each job is done once',
} as const

export type NonNumericThreadsOutcome = keyof typeof THREADS_OUTCOME_CODES

export type ThreadsOutcome =
  { readonly kind: NonNumericThreadsOutcome } | { readonly kind: 'counter' | 'haircuts'; readonly count: number }

export function encodeThreadsOutcome(outcome: ThreadsOutcome): string {
  if (!('count' in outcome)) return THREADS_OUTCOME_CODES[outcome.kind]
  return outcome.kind === 'counter' ? `counter is ${outcome.count}` : formatCount(outcome.count, 'haircut')
}

/** Returns undefined for the code of an outcome that contains a number. */
export const decodeNonNumericThreadsOutcome = (code: string): NonNumericThreadsOutcome | undefined =>
  typedObjectKeys(THREADS_OUTCOME_CODES).find((kind) => THREADS_OUTCOME_CODES[kind] === code)
