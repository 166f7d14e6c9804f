import { formatCount } from '../../engine/text/plural.ts'

// These strings look like English, but they are codes, and must never be reworded. They are stored in thread states, so
// they are included in the hash that identifies a run. Scenario files also use them as expected outcomes. The page
// shows `formatThreadsOutcome(code)` instead.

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

export type ThreadsOutcomeWithoutCount = keyof typeof THREADS_OUTCOME_CODES

export const outcomeCodeForCounterValue = (count: number): string => `counter is ${count}`

export const outcomeCodeForHaircutCount = (count: number): string => formatCount(count, 'haircut')

export type ThreadsOutcome =
  | { readonly kind: ThreadsOutcomeWithoutCount }
  | { readonly kind: 'counter' | 'haircuts'; readonly count: number }

export function parseThreadsOutcome(code: string): ThreadsOutcome {
  const kind = (Object.keys(THREADS_OUTCOME_CODES) as ThreadsOutcomeWithoutCount[]).find(
    (item) => THREADS_OUTCOME_CODES[item] === code,
  )
  if (kind !== undefined) return { kind }
  const count = Number(/\d+/.exec(code)?.[0])
  return { kind: code === outcomeCodeForCounterValue(count) ? 'counter' : 'haircuts', count }
}
