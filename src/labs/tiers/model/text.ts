import { formatCount } from '../../../engine/text/plural.ts'
import type { TiersConfig } from '../../../protocols/tiers/config.ts'
import type { TiersNodeState, VersionsByPageKey } from '../../../protocols/tiers/messages.ts'

export const TIERS_ROLE_TITLES: Readonly<Record<TiersNodeState['role'], string>> = {
  user: 'User',
  balancer: 'Load balancer',
  web: 'Web server',
  copy: 'Replica',
  index: 'Index',
  database: 'Database',
  jobs: 'Background jobs',
}

/** The labels for the result of a web server's message to a replica. */
export const CACHE_RESULT_LABELS = { hit: 'hit', old: 'stale', miss: 'miss', put: 'put', lost: 'lost' } as const

export const formatPercentOneDecimal = (fraction: number): string =>
  Number.isFinite(fraction) ? `${(100 * fraction).toFixed(1)}%` : '–'

const updatedField = (versions: VersionsByPageKey): TiersInspectorField => ({
  id: 'updated',
  label: 'updated keys',
  value:
    Object.entries(versions)
      .flatMap(([key, version]) => (version > 0 ? `key ${key} (v${version})` : []))
      .join(', ') || 'none',
})

export interface TiersInspectorField {
  readonly id: string
  readonly label: string
  readonly value: string | number
}

/** Returns the fields that the inspector shows for a node. */
export function getTiersInspectorFields(
  state: TiersNodeState,
  { cacheSize }: TiersConfig,
): readonly TiersInspectorField[] {
  switch (state.role) {
    case 'user':
      return []
    case 'balancer':
      return [{ id: 'passed', label: 'forwarded', value: state.turn }]
    case 'web': {
      const open = state.open.map(
        (item) => `${item.do}(${item.key}) needs ${formatCount(item.missing.length, 'more reply', 'more replies')}`,
      )
      return [{ id: 'open', label: 'pending', value: open.join(', ') || 'none' }]
    }
    case 'copy':
      return [
        { id: 'cache', label: 'cached', value: `${state.cache.length} of ${cacheSize} keys` },
        { id: 'lastUsed', label: 'recent keys', value: state.cache.slice(-5).reverse().join(', ') || 'none' },
        updatedField(state.versions),
        { id: 'hits', label: 'cache hits', value: `${state.hits} of ${state.hits + state.misses} reads` },
      ]
    case 'index':
      return [
        { id: 'queued', label: 'queue length', value: state.line.length },
        { id: 'dropped', label: 'dropped', value: state.refused },
        updatedField(state.versions),
      ]
    case 'database':
      return [{ id: 'reads', label: 'disk reads', value: state.reads }, updatedField(state.versions)]
    case 'jobs':
      return [{ id: 'job', label: 'job', value: state.input ? 'rebuilding the index' : 'none' }]
  }
}
