import { sum } from 'd3-array'
import {
  AGENT_USAGE_CATEGORIES,
  type AgentUsageCategory,
  type ClusterSharingHistory,
} from '../../../../page-models/mesos/sharing/history.ts'
import {
  CLUSTER_SHARING_DURATION_s,
  SHARED_CLUSTER_AGENT_COUNT,
} from '../../../../page-models/mesos/sharing/workload.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { getPointerPosition } from '../../../../ui/dom/pointerPosition.ts'
import { useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import styles from './ClusterSharingChart.module.css'
import { getAgentUsageFill } from './styles.ts'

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
  const middle = y(SHARED_CLUSTER_AGENT_COUNT / 2)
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
            {AGENT_USAGE_CATEGORIES.map((use) => (
              <path key={use} d={getStackedAreaPath(history, use, x, y)} fill={getAgentUsageFill(use)} data-use={use} />
            ))}
            <rect className={styles.later} x={x(now_s)} y={0} width={width - x(now_s)} height={height} />
            <line className={styles.half} x1={0} x2={width} y1={middle} y2={middle} />
            {forecast && <path className={styles.future} d={getForecastPath(forecast, now_s, x, y)} data-future />}
            <line className={styles.now} x1={x(now_s)} x2={x(now_s)} y1={0} y2={height} />
          </svg>
        )}
      </div>
    </div>
  )
}

type Scale = (value: number) => number

/**
 * Returns the SVG path of one category, stacked on the categories before it. Agent counts change instantly, so the
 * edges are steps.
 */
export function getStackedAreaPath(
  history: ClusterSharingHistory,
  use: AgentUsageCategory,
  x: Scale,
  y: Scale,
): string {
  const below = AGENT_USAGE_CATEGORIES.slice(0, AGENT_USAGE_CATEGORIES.indexOf(use))
  const floors = history.map(({ counts }) => sum(below, (category) => counts[category]))
  const top = history.map(({ counts }, i) => `V${y((floors[i] as number) + counts[use])}H${x(i + 1)}`)
  const back = floors.map((floor, i) => `V${y(floor)}H${x(i)}`).reverse()
  return `M0 ${y(floors[0] as number)}${top.join('')}${back.join('')}Z`
}

/**
 * Returns the SVG path of the line that shows Hadoop's number of agents from `now_s` on. Hadoop is the lowest area of
 * the stacked chart, so the line needs no vertical offset.
 */
function getForecastPath(history: ClusterSharingHistory, now_s: number, x: Scale, y: Scale): string {
  const tops = history.slice(now_s).map(({ counts }) => y(counts.Hadoop))
  return `M${x(now_s)} ${tops[0]}${tops.map((top, i) => `V${top}H${x(now_s + i + 1)}`).join('')}`
}
