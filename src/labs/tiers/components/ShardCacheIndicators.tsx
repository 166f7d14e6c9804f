import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { CacheReplicaState } from '../../../protocols/tiers/messages.ts'
import { getShardReplicas } from '../../../protocols/tiers/names.ts'
import { TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { CACHE_RESULT_LABELS } from '../model/text.ts'
import type { WebTiersScene } from '../scene.ts'

const WIDTH = 44
const RESULT_TONES: Partial<Record<keyof typeof CACHE_RESULT_LABELS, Tone>> = {
  lost: 'failed',
  old: 'failed',
  miss: 'strong',
}

export const CACHE_BAR_PAINTS = { capacity: { fill: 'var(--band-b)' }, used: { fill: TONES.key.line, opacity: 0.55 } }

/**
 * Shows beside each shard how full each replica's cache is, the result for the current request, and the number of
 * reads.
 */
export function ShardCacheIndicators({ model: { frame, config, waits, load }, layout }: WebTiersScene) {
  const height = Math.min(16, layout.pitch * 0.6) / config.replicas
  const hasLabels = layout.hasRowLabels && !layout.isNarrow
  return load.map((readCount, i) => {
    const found = hasLabels ? waits.findLast((wait) => wait.shard === i + 1 && wait.found)?.found : undefined
    return (
      <g
        key={i}
        transform={`translate(${layout.x.caches + 4} ${layout.rowOf(i + 1)})`}
        data-shard={i + 1}
        data-found={found}
      >
        {getShardReplicas(i + 1, config).map((name, replicaIndex) => {
          const cachedCount = isNodeUp(frame, name) ? (frame.state(name) as CacheReplicaState).cache.length : 0
          const bar = { y: (replicaIndex - config.replicas / 2) * height, height: height * 0.85 }
          return (
            <g key={name}>
              <rect {...CACHE_BAR_PAINTS.capacity} width={WIDTH} {...bar} />
              <rect {...CACHE_BAR_PAINTS.used} width={(WIDTH * cachedCount) / Math.max(1, config.cacheSize)} {...bar} />
            </g>
          )
        })}
        {found && (
          <FigureText
            x={WIDTH + 8}
            y={0}
            text={CACHE_RESULT_LABELS[found]}
            size={13}
            tone={RESULT_TONES[found]}
            weight={RESULT_TONES[found] && 650}
          />
        )}
        {hasLabels && (
          <FigureText x={layout.x.shaft - layout.x.caches - 12} y={0} text={readCount} size={13} anchor="end" />
        )}
      </g>
    )
  })
}
