import type { YieldToEventLoop } from '../experiment.ts'
import { arithmeticMean } from '../statistics.ts'
import type { DhtTestbed } from './DhtTestbed.ts'
import type { DhtLookupRequest } from './workload.ts'

/** The results of many lookups in one DHT. `messages` and `timeouts` are averages per lookup. */
export interface DhtLookupStats {
  /** The fraction of lookups that returned the responsible live node. */
  readonly right: number
  /** The mean number of hops of the answered lookups, or 0 if none was answered. */
  readonly hops: number
  readonly messages: number
  readonly timeouts: number

  /** The number of hops of each correct lookup. */
  readonly rightPaths: readonly number[]
}

export async function collectLookupStats(
  testbed: DhtTestbed,
  lookups: readonly DhtLookupRequest[],
  yieldControl: YieldToEventLoop,
): Promise<DhtLookupStats> {
  const paths: number[] = []
  const rightPaths: number[] = []
  let [messages, timeouts] = [0, 0]
  const count = lookups.length
  for (const [i, lookup] of lookups.entries()) {
    const outcome = testbed.lookup(lookup)
    if (outcome.hops !== null) paths.push(outcome.hops)
    if (outcome.isCorrect) rightPaths.push(outcome.hops as number)
    messages += outcome.sent.length
    timeouts += outcome.timeouts
    await yieldControl(i / count)
  }
  const hops = paths.length === 0 ? 0 : arithmeticMean(paths)
  return {
    right: rightPaths.length / count,
    hops,
    messages: messages / count,
    timeouts: timeouts / count,
    rightPaths,
  }
}
