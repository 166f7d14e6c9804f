import type { NonNumericThreadsOutcome, ThreadsOutcome } from '../../protocols/threads/releasedCodes.ts'
import { decodeNonNumericThreadsOutcome, encodeThreadsOutcome } from '../../protocols/threads/releasedCodes.ts'

export const THREADS_OUTCOME_TEXTS: Readonly<Record<NonNumericThreadsOutcome, string>> = {
  lostUpdate: 'an update is lost',
  tooManyInside: 'too many threads are in the critical section',
  missingItem: 'there was no item to take',
  earlyRead: 'an array part is read too early',
  lateRead: 'an array part is read too late',
  sharedChair: 'more customers than chairs',
  bufferOverflow: 'the buffer overflows',
  bufferUnderflow: 'an item is taken from an empty buffer',
  misplacedResult: 'results are in the wrong slots',
  duplicateJob: 'a job is done twice',
  deadlock: 'deadlock',
  threadKilled: 'a thread was killed',
  unservedCustomer: 'a customer is never served',
  withinCapacity: 'at most two threads were in the critical section',
  allItemsTaken: 'every consumer gets an item',
  allPartsRead: 'every array part is read at the right time',
  allAte: 'all philosophers have eaten',
  allSmoked: 'all smokers have smoked',
  allItemsConsumed: 'every item is consumed',
  resultsInPlace: 'every result is in the right slot',
  eachJobOnce: 'every job is done once',
}

/**
 * Returns the text to display for an outcome. An outcome with a count is displayed in its encoded form, such as "3
 * haircuts", which is already readable.
 */
export const formatThreadsOutcome = (outcome: ThreadsOutcome): string =>
  'count' in outcome ? encodeThreadsOutcome(outcome) : THREADS_OUTCOME_TEXTS[outcome.kind]

/** Like `formatThreadsOutcome`, for the code under which results list an outcome. */
export function describeThreadsOutcomeFromCode(code: string): string {
  const kind = decodeNonNumericThreadsOutcome(code)
  return kind === undefined ? code : THREADS_OUTCOME_TEXTS[kind]
}
