import { WEB_TIERS_USERS, type WebTiersConfig } from './config.ts'
import type { WebTiersNodeState } from './messages.ts'
import {
  BACKGROUND_JOBS_NODE,
  DATABASE_NODE,
  doesShardStorePartOfPage,
  getShardReplicas,
  INDEX_NODE,
  integersFromOneTo,
  LOAD_BALANCER_NODE,
  WEB_SERVER_NODES,
} from './names.ts'

export function* createInitialWebTiersNodes(config: WebTiersConfig): Generator<[string, WebTiersNodeState]> {
  for (const name of WEB_TIERS_USERS) yield [name, { role: 'user' }]
  yield [LOAD_BALANCER_NODE, { role: 'balancer', turn: 0 }]
  for (const name of WEB_SERVER_NODES) yield [name, { role: 'web', open: [] }]
  const keys = config.warm ? integersFromOneTo(config.keys) : []
  for (const shard of integersFromOneTo(config.shards)) {
    const popular = keys.filter((key) => doesShardStorePartOfPage(shard, key, config)).slice(0, config.cacheSize)
    for (const name of getShardReplicas(shard, config))
      yield [
        name,
        { role: 'copy', shard, cache: popular.toReversed(), versions: {}, hits: 0, misses: 0, isStalled: false },
      ]
  }
  yield [INDEX_NODE, { role: 'index', line: [], versions: {}, refused: 0 }]
  yield [DATABASE_NODE, { role: 'database', versions: {}, reads: 0 }]
  yield [BACKGROUND_JOBS_NODE, { role: 'jobs', input: null }]
}
