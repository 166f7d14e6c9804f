import { nodesNamedByAction } from '../../engine/run/commonActions.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import type { WebTiersConfig, WebTiersScenario } from '../../protocols/tiers/config.ts'
import { editScenario } from '../../store/session/editScenario.ts'

/**
 * Reruns the open scenario with changed settings. The fan-out cannot exceed the number of shards, so raising the
 * fan-out may add shards, and removing shards may lower the fan-out.
 */
export function editWebTiersSettings(description: string, values: Partial<WebTiersConfig>): void {
  editScenario<WebTiersConfig>(description, (scenario) => {
    const config = { ...scenario.config, ...values }
    const shards = Math.max(config.shards, values.fanOut ?? 1)
    // A hedged request needs a second replica.
    const replicas = Math.max(config.replicas, values.hedge_ms ? 2 : 1)
    const hedge_ms = replicas > 1 ? config.hedge_ms : 0
    return { ...scenario, config: { ...config, hedge_ms, shards, replicas, fanOut: Math.min(config.fanOut, shards) } }
  })
}

/**
 * Returns the lowest numbers of shards and replicas that the user may choose. Every replica that an action refers to
 * must still exist. For example, an action on replica `3b` requires 3 shards and 2 replicas.
 */
export function minAllowedShardsAndReplicas({ actions }: WebTiersScenario): Partial<WebTiersConfig> {
  const named = actions
    .flatMap(nodesNamedByAction)
    .map(String)
    .filter((name) => /^\d+[abc]$/.test(name))
  return {
    shards: maxOverItems(named, (name) => Number.parseInt(name, 10), 1),
    replicas: maxOverItems(named, (name) => 'abc'.indexOf(name.slice(-1)) + 1, 1),
  }
}
