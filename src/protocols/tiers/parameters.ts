import { formatCount } from '../../engine/text/plural.ts'
import type { WebTiersScenario } from './config.ts'

/** Formats a probability as `1 in 100`. */
export const formatProbabilityAsOneInN = (share: number): string =>
  share === 0 ? 'none' : `1 in ${(1 / share).toLocaleString('en', { maximumFractionDigits: 1 })}`

export function describeWebTiersParameters({ config }: WebTiersScenario): Record<string, string> {
  const { shards, replicas, fanOut, cacheSize, warm, skew, slow, hedge_ms, updates } = config
  return {
    shards: formatCount(shards, 'shard'),
    replicas: `${formatCount(replicas, 'replica')} per shard`,
    fanOut: `a fan-out of ${fanOut}`,
    cacheSize: `a cache size of ${cacheSize}`,
    warm: warm ? 'warm caches' : 'cold caches',
    skew: `a popularity skew of ${skew}`,
    slow: slow === 0 ? 'no slow replies' : `slow replies (${formatProbabilityAsOneInN(slow)})`,
    hedge: hedge_ms > 0 ? `hedging after ${hedge_ms} ms` : 'no hedging',
    updates: updates === 'wait' ? 'updates that wait for all replicas' : 'background updates',
  }
}
