import { AGENT_USAGE_CATEGORIES, type ClusterSharingHistory } from '../../../../page-models/mesos/sharing/history.ts'
import {
  CLUSTER_SHARING_DURATION_s,
  SHARED_CLUSTER_AGENT_COUNT,
} from '../../../../page-models/mesos/sharing/workload.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { ChartPlayhead, StackedAreas } from '../../../../ui/chart/timeSeriesMarks.tsx'
import { getPointerPosition } from '../../../../ui/dom/pointerPosition.ts'
import { useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import styles from './ClusterSharingChart.module.css'
import { getAgentUsageFill } from './styles.ts'

export const FORECAST_LINE = { ...paintLine('joining', 3), strokeDasharray: '7 4' }

interface ClusterSharingChartProps {
  history: ClusterSharingHistory
  forecast: ClusterSharingHistory | undefined
  now_s: number
  onGo: (to_s: number) => void
}

/**
 * A stacked area chart of how many agents each framework uses over time. The part after the current time is pale. A
 * line in that part shows how many agents Hadoop would get with the selected remedy.
 */
export function ClusterSharingChart({ history, forecast, now_s, onGo }: ClusterSharingChartProps) {
  const [box, size] = useMeasuredSize()
  const { width, height } = size ?? { width: 0, height: 0 }
  const x = (at_s: number) => (Math.min(at_s, CLUSTER_SHARING_DURATION_s) / CLUSTER_SHARING_DURATION_s) * width
  const timeAt = (left: number) =>
    clamp(Math.round((left / width) * CLUSTER_SHARING_DURATION_s), 0, CLUSTER_SHARING_DURATION_s)
  const y = (agents: number) => height - (agents / SHARED_CLUSTER_AGENT_COUNT) * height
  return (
    <div className={styles.frame}>
      <p className={styles.axis} aria-hidden="true">
        <span>{SHARED_CLUSTER_AGENT_COUNT}</span>
        <span>{SHARED_CLUSTER_AGENT_COUNT / 2}</span>
        <span>0</span>
      </p>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the slider below does the same by keys */}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the slider below is its name */}
      <div ref={box} className={styles.plot} onClick={(event) => onGo(timeAt(getPointerPosition(event).x))}>
        {size && (
          <svg width={width} height={height} aria-hidden="true">
            <AgentUsageAreas history={history} x={x} y={y} />
            <ChartPlayhead x={x(now_s)} right={width} bottom={height} />
            <path
              d={`M0 ${y(SHARED_CLUSTER_AGENT_COUNT / 2)}H${width}`}
              {...paintLine('muted')}
              strokeDasharray="2 4"
            />
            {forecast && <path d={getForecastPath(forecast, now_s, x, y)} {...FORECAST_LINE} data-future />}
          </svg>
        )}
      </div>
    </div>
  )
}

type Scale = (value: number) => number

export function AgentUsageAreas({ history, x, y }: { history: ClusterSharingHistory; x: Scale; y: Scale }) {
  return (
    <StackedAreas
      samples={history}
      layers={AGENT_USAGE_CATEGORIES.map((use) => ({
        name: use,
        fill: getAgentUsageFill(use),
        'data-use': use,
      }))}
      amountOf={({ counts }, use) => counts[use]}
      x={(_, at_s) => x(at_s)}
      y={y}
    />
  )
}

/**
 * Returns the SVG path of the line that shows Hadoop's number of agents from `now_s` on. Hadoop is the lowest area of
 * the stacked chart, so the line needs no vertical offset.
 */
function getForecastPath(history: ClusterSharingHistory, now_s: number, x: Scale, y: Scale): string {
  const tops = history.slice(now_s).map(({ counts }) => y(counts.Hadoop))
  return `M${x(now_s)} ${tops[0]}${tops.map((top, i) => `V${top}H${x(now_s + i + 1)}`).join('')}`
}
