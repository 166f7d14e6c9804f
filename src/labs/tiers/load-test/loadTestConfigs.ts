import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { DATA_CENTER_NETWORK, type MultiTierLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import type { WebTiersScenario } from '../../../protocols/tiers/config.ts'
import { createWebTiersConfig, WEB_TIERS_USERS } from '../../../protocols/tiers/config.ts'

/** The maximum number of shard reads in one load test. Simulating this many reads takes one or two seconds. */
const MAX_SHARD_READS = 500_000

/**
 * Returns the load tests for the system in its current state: one without hedging, and one with hedging if the scenario
 * uses it.
 */
export function createLoadTestConfigs(
  { network, seed, without = [], config }: WebTiersScenario,
  world: World,
): MultiTierLoadTestConfig[] {
  const down = world.addresses.filter(
    (name) => !isNodeUp(world, name) && !WEB_TIERS_USERS.some((user) => user === name),
  )
  const requests = Math.min(10_000, Math.round(MAX_SHARD_READS / config.fanOut))
  const hedges = config.hedge_ms > 0 && config.replicas > 1 ? [0, config.hedge_ms] : [0]
  return hedges.map((hedge_ms) => ({ config: { ...config, hedge_ms }, network, seed, without, down, requests }))
}

/** The two examples from Dean and Barroso 2013, "The Tail at Scale". */
export const createTailAtScaleLoadTests = (seed: number): MultiTierLoadTestConfig[] =>
  [
    { fanOut: 100, slow: 0.01, requests: 10_000 },
    { fanOut: 2000, slow: 0.0001, requests: 3000 },
  ].map(({ requests, ...values }) => ({
    config: createWebTiersConfig({ ...values, shards: values.fanOut, replicas: 1, keys: 1 }),
    network: DATA_CENTER_NETWORK,
    seed,
    requests,
  }))
