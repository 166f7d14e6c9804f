import { cumsum } from 'd3-array'
import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { UserOperation } from '../../engine/kernel/world.ts'
import type { NetworkConfig } from '../../engine/network/network.ts'
import { WEB_TIERS_USERS, type WebTiersConfig } from '../../protocols/tiers/config.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../protocols/tiers/latencies.ts'
import { integersFromOneTo } from '../../protocols/tiers/names.ts'
import { createInitialWebTiersNodes } from '../../protocols/tiers/population.ts'
import { getWebTiersResponse } from '../../protocols/tiers/properties.ts'
import { createWebTiersBehavior } from '../../protocols/tiers/protocol.ts'
import { getRequestLatency_ms, getWebTiersCacheStats, type WebTiersCacheStats } from '../../protocols/tiers/result.ts'
import { percentileOfSorted, sortNumbersAscending } from '../statistics.ts'

/** The settings for sending many requests to one cloud service. */
export interface MultiTierLoadTestConfig {
  readonly config: WebTiersConfig
  readonly network: NetworkConfig
  readonly seed: number
  readonly requests: number
  readonly without?: readonly string[]
  /** The nodes that are down for the whole test. */
  readonly down?: readonly Address[]
}

/** The statistics of the requests that a load test has sent so far. */
export interface MultiTierLoadTestStats extends WebTiersCacheStats {
  readonly sent: number
  readonly answered: number
  /** The number of requests that were never answered. It is 0 until all requests have ended. */
  readonly lost: number
  readonly slow: number
  readonly incomplete: number
  /** The 1st to the 100th percentile of the latency. Empty before the first answer. */
  readonly percentiles_ms: readonly number[]
}

export const DATA_CENTER_NETWORK: NetworkConfig = { latency_ms: 1, loss: 0, duplication: 0 }

/** Requests are sent at 50 per second, without waiting for earlier requests to finish. */
const REQUEST_INTERVAL_us = 20_000

/** Returns the probability that at least one of the `fanOut` replies is slow. */
export const slowRequestProbability = ({ slow, fanOut }: Pick<WebTiersConfig, 'slow' | 'fanOut'>): number =>
  1 - (1 - slow) ** fanOut

/** Starts a load test in the simulation kernel, with the same roles as the lab uses. */
export function startMultiTierLoadTest(loadTest: MultiTierLoadTestConfig): {
  /** Sends the next request. Returns false once all requests have ended. */ next(): boolean
  tally(): MultiTierLoadTestStats
} {
  const kernel = new Kernel(createWebTiersBehavior(loadTest), loadTest.network, loadTest.seed)
  for (const [name, state] of createInitialWebTiersNodes(loadTest.config)) kernel.addNode(name, state)
  for (const node of loadTest.down ?? []) kernel.execute({ do: 'crash', node })
  const nextKey = zipfKeySampler(loadTest)
  let sent = 0
  return {
    next() {
      if (sent === loadTest.requests) {
        while (kernel.step());
        return false
      }
      kernel.execute(
        createCommandInstruction(WEB_TIERS_USERS[sent++ % WEB_TIERS_USERS.length] as string, {
          do: 'request',
          key: nextKey(),
        }),
      )
      while (kernel.nextDue_us <= sent * REQUEST_INTERVAL_us) kernel.step()
      kernel.advanceTo(sent * REQUEST_INTERVAL_us)
      return true
    },
    tally() {
      const times = latencyStats(kernel.operations)
      return { sent, lost: kernel.settled ? sent - times.answered : 0, ...getWebTiersCacheStats(kernel), ...times }
    },
  }
}

function latencyStats(
  operations: readonly UserOperation[],
): Omit<MultiTierLoadTestStats, keyof WebTiersCacheStats | 'sent' | 'lost'> {
  const times = sortNumbersAscending(operations.flatMap((operation) => getRequestLatency_ms(operation) ?? []))
  return {
    answered: times.length,
    slow: times.filter((ms) => ms >= SLOW_REPLY_THRESHOLD_ms).length,
    incomplete: operations.filter((operation) => getWebTiersResponse(operation)?.missing).length,
    percentiles_ms: times.length === 0 ? [] : integersFromOneTo(100).map((i) => percentileOfSorted(times, i / 100)),
  }
}

/** Returns a function that draws keys according to Zipf's law. */
function zipfKeySampler({ config: { keys, skew }, seed }: MultiTierLoadTestConfig): () => number {
  const random = new RandomStream(seed, 'workload')
  const sums = cumsum(integersFromOneTo(keys), (key) => key ** -skew)
  const total = sums.at(-1) ?? 0
  return () => {
    const drawn = random.float() * total
    return sums.findIndex((sum) => drawn <= sum) + 1
  }
}
