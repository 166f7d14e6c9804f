import type { LegendEntry } from '../lab.ts'
import { LATENCY_DOT_PAINTS } from './components/LatencyDistribution.tsx'
import { REPLY_BAR_PAINTS } from './components/ReplyTimeBars.tsx'
import { CACHE_BAR_PAINTS } from './components/ShardCacheIndicators.tsx'

const PAINTS = { ...REPLY_BAR_PAINTS, ...CACHE_BAR_PAINTS }

const bar = (look: keyof typeof PAINTS, y: number, width: number) => (
  <rect key={look} x={4} y={y} width={width} height={10} rx={2} {...PAINTS[look]} />
)

export const webTiersLegend: readonly LegendEntry[] = [
  {
    drawing: [bar('answered', 4, 24), bar('longest', 18, 56)],
    name: 'Reply time',
    meaning:
      'The time until a shard’s reply reaches the web server. The awaited replies are highlighted, or else the slowest reply.',
  },
  {
    drawing: [bar('unused', 4, 56), bar('retry', 18, 30)],
    name: 'Hedged request or retry',
    meaning: 'A green dashed bar is a second request for the same data. A dotted bar is a reply that was not used.',
  },
  {
    drawing: [bar('capacity', 11, 56), bar('used', 11, 36)],
    name: 'Cache',
    meaning:
      'One bar per replica shows how full its cache is. After an update, a label such as v1 gives the cached version. An outdated version is red.',
  },
  {
    drawing: [8, 14, 20, 26, 54].map((x) => (
      <circle key={x} {...LATENCY_DOT_PAINTS[x > 40 ? 'slow' : 'fast']} cx={x} cy={16} r={2.5} />
    )),
    name: 'Load test',
    meaning: 'Each dot stands for 1% of the requests. Its position shows how long those requests took.',
  },
]
