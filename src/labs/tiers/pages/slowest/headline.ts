import { slowRequestProbability } from '../../../../experiments/tiers/loadTest.ts'
import { formatProbabilityAsOneInN } from '../../../../protocols/tiers/parameters.ts'
import { SLOW_REPLY_PROBABILITY } from './sampleRequests.ts'

/** Formats the chance that at least one of `fanOut` replies is slow, such as "63%". */
export const formatChanceOfSlowRequest = (fanOut: number): string =>
  `${Math.round(100 * slowRequestProbability({ slow: SLOW_REPLY_PROBABILITY, fanOut }))}%`

export function formatSlowestServerHeadline(fanOut: number): string {
  const outcome = `*${formatChanceOfSlowRequest(fanOut)} of requests are slow*`
  const cause = `Only ${formatProbabilityAsOneInN(SLOW_REPLY_PROBABILITY)} replies is slow`
  return fanOut === 1
    ? `${cause}. A request that needs just 1 server waits for 1 reply, so ${outcome}.`
    : `${cause}. But a request that needs ${fanOut} servers waits for the slowest of ${fanOut} replies, so ${outcome}.`
}
