import { useRef } from 'react'
import { getPointerPosition } from '../../../../ui/dom/pointerPosition.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { AGENT_USE_CATEGORIES, type AgentUseCategory, type SharingHistory } from './history.ts'
import styles from './SharingAreaChart.module.css'
import { getAgentUseFill } from './styles.ts'
import { SHARING_AGENT_COUNT, SHARING_END_s } from './workload.ts'

/**
 * A stacked area chart of each framework's agents over time. The part after the playhead is pale and shows Hadoop's
 * forecast for the selected remedy.
 */
export function SharingAreaChart({
  history,
  forecast,
  now_s,
  onGo,
}: {
  history: SharingHistory
  forecast: SharingHistory | undefined
  now_s: number
  onGo: (to_s: number) => void
}) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const { width, height } = size ?? { width: 0, height: 0 }
  const x = (at_s: number) => (Math.min(at_s, SHARING_END_s) / SHARING_END_s) * width
  const y = (agents: number) => height - (agents / SHARING_AGENT_COUNT) * height
  return (
    <div className={styles.frame}>
      <p className={styles.axis} aria-hidden="true">
        <span>{SHARING_AGENT_COUNT}</span>
        <span>{SHARING_AGENT_COUNT / 2}</span>
        <span>0</span>
      </p>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the slider below does the same by keys */}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the slider below is its name */}
      <div
        ref={box}
        className={styles.plot}
        onClick={(event) =>
          onGo(Math.min(SHARING_END_s, Math.max(0, Math.round((getPointerPosition(event).x / width) * SHARING_END_s))))
        }
      >
        {size && (
          <svg width={width} height={height} aria-hidden="true">
            {AGENT_USE_CATEGORIES.map((use) => (
              <path key={use} d={getSharingAreaPath(history, use, x, y)} fill={getAgentUseFill(use)} data-use={use} />
            ))}
            <rect className={styles.later} x={x(now_s)} y={0} width={width - x(now_s)} height={height} />
            <line
              className={styles.half}
              x1={0}
              x2={width}
              y1={y(SHARING_AGENT_COUNT / 2)}
              y2={y(SHARING_AGENT_COUNT / 2)}
            />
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
export function getSharingAreaPath(history: SharingHistory, use: AgentUseCategory, x: Scale, y: Scale): string {
  const below = AGENT_USE_CATEGORIES.slice(0, AGENT_USE_CATEGORIES.indexOf(use))
  const floors = history.map(({ counts }) => below.reduce((sum, one) => sum + counts[one], 0))
  const top = history.map(({ counts }, i) => `V${y((floors[i] as number) + counts[use])}H${x(i + 1)}`)
  const back = floors.map((floor, i) => `V${y(floor)}H${x(i)}`).reverse()
  return `M0 ${y(floors[0] as number)}${top.join('')}${back.join('')}Z`
}

/**
 * Returns the path of Hadoop's agent count from `now_s` on. Hadoop is the bottom area, so the count is also its top
 * edge.
 */
function getForecastPath(history: SharingHistory, now_s: number, x: Scale, y: Scale): string {
  const tops = history.slice(now_s).map(({ counts }) => y(counts.Hadoop))
  return `M${x(now_s)} ${tops[0]}${tops.map((top, i) => `V${top}H${x(now_s + i + 1)}`).join('')}`
}
