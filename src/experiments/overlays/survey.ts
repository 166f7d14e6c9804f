import type { Rest } from '../chord/ring.ts'
import { mean } from '../statistics.ts'
import type { Testbed } from './testbed.ts'
import type { Lookup } from './workload.ts'

/** Averages over many lookups. */
export interface Survey {
  /** The fraction of lookups that returned the responsible live node. */
  readonly right: number
  /** The mean number of hops of the answered lookups, or 0 if none was answered. */
  readonly hops: number
  readonly messages: number
  readonly timeouts: number
  /** The number of hops of each answered lookup. */
  readonly paths: readonly number[]
  /** The number of hops of each correct lookup. */
  readonly rightPaths: readonly number[]
}

export async function survey(testbed: Testbed, lookups: readonly Lookup[], rest: Rest): Promise<Survey> {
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
    await rest(i / count)
  }
  const hops = paths.length === 0 ? 0 : mean(paths)
  return {
    right: rightPaths.length / count,
    hops,
    messages: messages / count,
    timeouts: timeouts / count,
    paths,
    rightPaths,
  }
}
