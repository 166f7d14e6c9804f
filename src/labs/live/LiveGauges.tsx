import { area, line } from 'd3-shape'
import { type CSSProperties, memo } from 'react'
import type { LiveSnapshot } from '../../page-models/live/LiveSession.ts'
import { LIVE_CHART_POINTS, type LiveGauge, type LiveTopic } from '../../page-models/live/liveTopic.ts'
import { clamp } from '../../scene/graphics/geometry.ts'
import styles from './LiveGauges.module.css'

type Series = readonly (number | undefined)[]

export function formatLiveDuration(seconds: number): string {
  const minutes = Math.floor(seconds / 60)
  if (minutes < 2) return `${Math.floor(seconds)} s`
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`
}

function formatValue(value: number | undefined): string {
  if (value === undefined) return '–'
  // A rare failure must not be rounded to 0.
  return String(value >= 10 ? Math.round(value) : Math.max(Math.sign(value) / 10, Math.round(value * 10) / 10))
}

/** Three gauges with their recent history. One mark crosses all three charts at each change. */
export const LiveGauges = memo(function LiveGauges({ topic, snapshot }: Pick<GaugeProps, 'topic' | 'snapshot'>) {
  const marks = snapshot?.marks ?? []
  const latestMark = marks.at(-1)
  return (
    <div className={styles.gauges}>
      <small className={styles.window}>Numbers: the last {formatLiveDuration(topic.window_s)}</small>
      {topic.gauges.map((gauge, i) => (
        <Gauge key={gauge.name} topic={topic} gauge={gauge} row={i + 2} snapshot={snapshot} />
      ))}
      <div className={styles.marks} aria-hidden="true">
        {marks.map(({ position }, i) => (
          <i key={i} style={{ left: `${100 * position}%` }} />
        ))}
        {latestMark && (
          <b style={{ '--position': latestMark.position } as CSSProperties} data-live-mark>
            {latestMark.label}
          </b>
        )}
      </div>
      <div className={styles.time} aria-hidden="true">
        <span>{formatLiveDuration(LIVE_CHART_POINTS * topic.sample_s)} ago</span>
        <span>now</span>
      </div>
    </div>
  )
})

interface GaugeProps {
  readonly topic: LiveTopic
  readonly gauge: LiveGauge
  readonly row: number
  readonly snapshot: LiveSnapshot | undefined
}

function Gauge({ topic, gauge, row, snapshot }: GaugeProps) {
  const { name, label, unit, axis, companion, showsFailures, isHigherBetter, lineLabel } = gauge
  const series = snapshot?.series[name] ?? []
  const second = companion && (snapshot?.series[companion.name] ?? [])
  const [value, before] = [series.at(-1), snapshot?.before[name]]
  const ideal = axis[isHigherBetter ? 1 : 0]
  const limit = topic.goals.find((goal) => goal.limit?.metrics.includes(name))?.limit
  const isFailing = value !== undefined && limit?.allows(value) === false
  // Rounding must not move a value to the other side of a goal's limit.
  const text =
    value !== undefined && value >= 10 && limit?.allows(Math.round(value)) === isFailing
      ? value.toFixed(1)
      : formatValue(value)
  const yOf = (point: number | undefined) => 100 * (1 - clamp(((point ?? 0) - axis[0]) / (axis[1] - axis[0]), 0, 1))
  const isDefined = (point: number | undefined) => point !== undefined
  const lineOf = (points: Series) => line<number | undefined>((_, i) => i, yOf).defined(isDefined)(points) ?? ''
  const shade = area<number | undefined>((_, i) => i, yOf(ideal), yOf).defined(isDefined)
  const [suffix, word] = unit === '%' ? [unit, ''] : ['', unit]
  return (
    <div className={styles.gauge} style={{ gridRow: row }} role="group" aria-label={label} data-gauge={name}>
      <div className={styles.reading}>
        <b>{label}</b>
        <p>
          <strong data-failing={isFailing || undefined}>
            {text}
            {suffix}
          </strong>
          {word} {lineLabel && <span>{lineLabel}</span>}
        </p>
        <small>{before !== undefined && `was ${formatValue(before)}${unit}`}</small>
      </div>
      <div className={styles.chart}>
        <svg viewBox={`0 0 ${LIVE_CHART_POINTS - 1} 100`} preserveAspectRatio="none" aria-hidden="true">
          {showsFailures && <path className={styles.shade} d={shade(series) ?? ''} />}
          {second && <path className={styles.second} d={lineOf(second)} />}
          <path className={styles.line} d={lineOf(series)} />
        </svg>
        {value !== undefined && <i style={{ top: `${yOf(value)}%` }} />}
        {second && (
          <small style={{ top: yOf(series[LIVE_CHART_POINTS / 4]) < 30 ? '38%' : 1 }}>
            <span className={styles.sample} />
            {formatValue(second.at(-1))}
            {unit} {companion.lineLabel}
          </small>
        )}
      </div>
      <div className={styles.axis} aria-hidden="true">
        <span>
          {axis[1]}
          {suffix}
        </span>
        <span>
          {axis[0]}
          {axis[0] > 0 && suffix}
        </span>
      </div>
    </div>
  )
}
