import type { CacheReplicaState } from '../../../protocols/tiers/messages.ts'
import { getShardReplicas } from '../../../protocols/tiers/names.ts'
import type { Plan } from '../drawing/plan.ts'
import type { Picture } from '../picture/picture.ts'
import { FOUND_LABELS } from '../picture/words.ts'
import styles from './figure.module.css'

const WIDTH = 44

/**
 * Shows beside each shard how full each replica's cache is, the result for the current request, and the number of
 * reads.
 */
export function Caches({ picture: { frame, config, waits, load }, plan }: { picture: Picture; plan: Plan }) {
  const height = Math.min(16, plan.pitch * 0.6) / config.replicas
  const hasWords = plan.hasRowLabels && !plan.isNarrow
  return load.map((asked, i) => {
    const found = hasWords ? waits.findLast((wait) => wait.shard === i + 1 && wait.found)?.found : undefined
    return (
      <g
        key={i}
        transform={`translate(${plan.x.caches + 4} ${plan.rowOf(i + 1)})`}
        data-shard={i + 1}
        data-found={found}
      >
        {getShardReplicas(i + 1, config).map((name, copy) => {
          const kept = frame.status(name) === 'up' ? (frame.state(name) as CacheReplicaState).cache.length : 0
          const bar = { y: (copy - config.replicas / 2) * height, height: height * 0.85 }
          return (
            <g key={name}>
              <rect className={styles.room} width={WIDTH} {...bar} />
              <rect className={styles.cached} width={(WIDTH * kept) / Math.max(1, config.cacheSize)} {...bar} />
            </g>
          )
        })}
        {found && (
          <text
            x={WIDTH + 8}
            y={4.5}
            className={
              found === 'lost' || found === 'old' ? styles.failed : found === 'miss' ? styles.strong : undefined
            }
          >
            {FOUND_LABELS[found]}
          </text>
        )}
        {hasWords && (
          <text x={plan.x.shaft - plan.x.caches - 12} y={4.5} textAnchor="end">
            {asked}
          </text>
        )}
      </g>
    )
  })
}
