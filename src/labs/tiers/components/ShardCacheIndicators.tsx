import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { CacheReplicaState } from '../../../protocols/tiers/messages.ts'
import { getShardReplicas } from '../../../protocols/tiers/names.ts'
import { CACHE_RESULT_LABELS } from '../model/text.ts'
import styles from './figure.module.css'
import type { WebTiersFigureProps } from './WebTiersNodeShapes.tsx'

const WIDTH = 44
const RESULT_CLASSES: Record<string, string | undefined> = {
  lost: styles.failed,
  old: styles.failed,
  miss: styles.strong,
}

/**
 * Shows beside each shard how full each replica's cache is, the result for the current request, and the number of
 * reads.
 */
export function ShardCacheIndicators({ picture: { frame, config, waits, load }, plan }: WebTiersFigureProps) {
  const height = Math.min(16, plan.pitch * 0.6) / config.replicas
  const hasLabels = plan.hasRowLabels && !plan.isNarrow
  return load.map((readCount, i) => {
    const found = hasLabels ? waits.findLast((wait) => wait.shard === i + 1 && wait.found)?.found : undefined
    return (
      <g
        key={i}
        transform={`translate(${plan.x.caches + 4} ${plan.rowOf(i + 1)})`}
        data-shard={i + 1}
        data-found={found}
      >
        {getShardReplicas(i + 1, config).map((name, replicaIndex) => {
          const cachedCount = isNodeUp(frame, name) ? (frame.state(name) as CacheReplicaState).cache.length : 0
          const bar = { y: (replicaIndex - config.replicas / 2) * height, height: height * 0.85 }
          return (
            <g key={name}>
              <rect className={styles.room} width={WIDTH} {...bar} />
              <rect className={styles.cached} width={(WIDTH * cachedCount) / Math.max(1, config.cacheSize)} {...bar} />
            </g>
          )
        })}
        {found && (
          <text x={WIDTH + 8} y={4.5} className={RESULT_CLASSES[found]}>
            {CACHE_RESULT_LABELS[found]}
          </text>
        )}
        {hasLabels && (
          <text x={plan.x.shaft - plan.x.caches - 12} y={4.5} textAnchor="end">
            {readCount}
          </text>
        )}
      </g>
    )
  })
}
