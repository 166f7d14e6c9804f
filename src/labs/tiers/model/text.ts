import { formatCount } from '../../../engine/text/plural.ts'
import type { WebTiersConfig } from '../../../protocols/tiers/config.ts'
import type { VersionsByPageKey, WebTiersNodeState } from '../../../protocols/tiers/messages.ts'

export const WEB_TIERS_ROLE_TITLES: Readonly<Record<WebTiersNodeState['role'], string>> = {
  user: 'User',
  balancer: 'Load balancer',
  web: 'Web server',
  copy: 'Replica',
  index: 'Index',
  database: 'Database',
  jobs: 'Background jobs',
}

/** The words shown beside a shard for the outcome of a request, such as a cache hit or a lost message. */
export const CACHE_RESULT_LABELS = { hit: 'hit', old: 'stale', miss: 'miss', put: 'put', lost: 'lost' } as const

export const formatPercentOneDecimal = (fraction: number): string =>
  Number.isFinite(fraction) ? `${(100 * fraction).toFixed(1)}%` : '–'

export interface WebTiersInspectorField {
  readonly id: string
  readonly label: string
  readonly value: string | number
}

const field = (id: string, label: string, value: string | number): WebTiersInspectorField => ({ id, label, value })

const listField = (id: string, label: string, items: readonly unknown[]) => field(id, label, items.join(', ') || 'none')

function updatedField(versions: VersionsByPageKey): WebTiersInspectorField {
  const updated = Object.entries(versions).flatMap(([key, version]) => (version > 0 ? `key ${key} (v${version})` : []))
  return listField('updated', 'updated keys', updated)
}

/** Returns the fields that the inspector shows for a node. */
export function getWebTiersInspectorFields(
  state: WebTiersNodeState,
  { cacheSize }: WebTiersConfig,
): readonly WebTiersInspectorField[] {
  switch (state.role) {
    case 'user':
      return []
    case 'balancer':
      return [field('passed', 'forwarded', state.turn)]
    case 'web': {
      const open = state.open.map(
        (item) => `${item.do}(${item.key}) needs ${formatCount(item.missing.length, 'more reply', 'more replies')}`,
      )
      return [listField('open', 'pending', open)]
    }
    case 'copy':
      return [
        field('cache', 'cached', `${state.cache.length} of ${cacheSize} keys`),
        listField('lastUsed', 'recent keys', state.cache.slice(-5).reverse()),
        updatedField(state.versions),
        field('hits', 'cache hits', `${state.hits} of ${state.hits + state.misses} reads`),
      ]
    case 'index':
      return [
        field('queued', 'queue length', state.line.length),
        field('dropped', 'dropped', state.refused),
        updatedField(state.versions),
      ]
    case 'database':
      return [field('reads', 'disk reads', state.reads), updatedField(state.versions)]
    case 'jobs':
      return [field('job', 'job', state.input ? 'rebuilding the index' : 'none')]
  }
}
