import { extent, nice } from 'd3-array'
import { area, line } from 'd3-shape'
import { ArrowDown } from 'lucide-react'
import { type CSSProperties, memo } from 'react'
import type { LiveSnapshot } from '../../page-models/live/LiveSession.ts'
import {
  isWithinGaugeLimit,
  LIVE_CHART_POINTS,
  type LiveGauge,
  type LiveTopic,
} from '../../page-models/live/liveTopic.ts'
import styles from './LiveGauges.module.css'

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

/** Two marks that are closer than this share of a chart's width look like one, so one label names both changes. */
const MAX_SHARED_LABEL_DISTANCE = 0.1
/** More characters would not fit on the label's two lines, so the label then names only the latest change. */
const MAX_SHARED_LABEL_LENGTH = 36

/** If one change quickly follows another, the value between them belongs to neither setting, so it is not shown. */
export function hadGaugesSettled(
  { sample_s, window_s }: Pick<LiveTopic, 'sample_s' | 'window_s'>,
  marks: readonly { position: number }[],
): boolean {
  const [earlier, latest] = marks.slice(-2)
  return !earlier || !latest || (latest.position - earlier.position) * LIVE_CHART_POINTS * sample_s >= window_s
}

/** The gauges with their recent history. One mark crosses all charts at each change. */
export const LiveGauges = memo(function LiveGauges({ topic, snapshot }: Pick<GaugeProps, 'topic' | 'snapshot'>) {
  const marks = snapshot?.marks ?? []
  const [earlierMark, latestMark] = [marks.at(-2), marks.at(-1)]
  const isSettled = hadGaugesSettled(topic, marks)
  return (
    <div className={styles.gauges} style={{ '--count': topic.gauges.length } as CSSProperties}>
      <small className={styles.window} title="Simulated time" data-live-time={snapshot?.time_s}>
        {snapshot
          ? `Now (last ${topic.window_s % 60 === 0 ? formatLiveDuration(topic.window_s) : `${topic.window_s} s`})`
          : 'Starting…'}
      </small>
      {topic.gauges.map((gauge, i) => (
        <Gauge
          key={gauge.name}
          topic={topic}
          gauge={gauge}
          row={i + 2}
          snapshot={snapshot}
          before={isSettled ? snapshot?.before[gauge.name] : undefined}
        />
      ))}
      <div className={styles.marks} aria-hidden="true">
        {marks.map(({ position }, i) => (
          <i key={i} style={{ left: `${100 * position}%` }} />
        ))}
        {latestMark && (
          <b style={{ '--position': latestMark.position } as CSSProperties} data-live-mark>
            {earlierMark &&
              latestMark.position - earlierMark.position < MAX_SHARED_LABEL_DISTANCE &&
              (earlierMark.label + latestMark.label).length <= MAX_SHARED_LABEL_LENGTH && (
                <span>{earlierMark.label}, </span>
              )}
            {latestMark.label}
          </b>
        )}
      </div>
      {topic.goals.some(({ limits }) => limits) && (
        <small className={styles.goalKey} aria-hidden="true">
          Goal
        </small>
      )}
      <div className={styles.time} aria-hidden="true">
        <span>{formatLiveDuration(LIVE_CHART_POINTS * topic.sample_s)} ago</span>
        <span>now</span>
      </div>
    </div>
  )
})

/** Keeps the current values in view while the charts are off the screen. A click scrolls to the charts. */
export function LiveGaugeBar({ topic, snapshot }: Pick<GaugeProps, 'topic' | 'snapshot'>) {
  return (
    <button
      type="button"
      className={styles.bar}
      aria-label="Scroll to the gauges"
      onClick={({ currentTarget }) => currentTarget.nextElementSibling?.scrollIntoView({ block: 'end' })}
    >
      {topic.gauges.map((gauge) => (
        <span key={gauge.name} className={styles.reading} data-gauge-value>
          <GaugeValue gauge={gauge} limit={findGaugeLimit(topic, gauge)} value={snapshot?.series[gauge.name]?.at(-1)} />
        </span>
      ))}
      <ArrowDown size={16} />
    </button>
  )
}

const findGaugeLimit = ({ goals }: LiveTopic, { name }: LiveGauge) =>
  goals.find(({ limits }) => limits?.[name] !== undefined)?.limits?.[name]

const unitAfter = (number: string, unit: string) => (number === '1' ? unit.replace('CPUs', 'CPU') : unit)

interface GaugeValueProps {
  readonly gauge: LiveGauge
  readonly limit: number | undefined
  readonly value: number | undefined
}

function GaugeValue({ gauge, limit, value }: GaugeValueProps) {
  const fails = (point: number) => limit !== undefined && !isWithinGaugeLimit(gauge, point, limit)
  const isFailing = value !== undefined && fails(value)
  // Rounding must not move a value to the other side of a goal's limit.
  const text =
    value !== undefined && value >= 10 && fails(Math.round(value)) !== isFailing ? value.toFixed(1) : formatValue(value)
  const [suffix, word] = gauge.unit === '%' ? ['%', ''] : ['', unitAfter(text, gauge.unit)]
  return (
    <>
      <b>{gauge.label}</b>
      <span className={styles.value}>
        <strong data-failing={isFailing || undefined} translate="no">
          {text}
          {suffix}
        </strong>
        {word}
      </span>
    </>
  )
}

/** The value of a goal that lies lower, in percent of the chart's height, would run into the axis's lowest value. */
const MAX_GOAL_DEPTH = 95

interface GaugeProps {
  readonly topic: LiveTopic
  readonly gauge: LiveGauge
  readonly row: number
  /** The value before the last change. */
  readonly before: number | undefined
  readonly snapshot: LiveSnapshot | undefined
}

function Gauge({ topic, gauge, row, snapshot, before }: GaugeProps) {
  const { name, label, unit, showsFailures, isHigherBetter } = gauge
  const series = snapshot?.series[name] ?? []
  const value = series.at(-1)
  const [low, high] = extent([...gauge.axis, ...(gauge.isAxisFixed ? [] : series)], (point) => point) as [
    number,
    number,
  ]
  // Only an axis that has grown is rounded, because its own end can be a real limit, such as the number of CPUs.
  const axis = low < gauge.axis[0] || high > gauge.axis[1] ? nice(low, high, 5) : gauge.axis
  const ideal = axis[isHigherBetter ? 1 : 0]
  const limit = findGaugeLimit(topic, gauge)
  const goal = limit === ideal ? undefined : limit
  const yOf = (point: number | undefined) => 100 * (1 - (Math.min(point ?? 0, axis[1]) - axis[0]) / (axis[1] - axis[0]))
  const isDefined = (point: number | undefined) => point !== undefined
  const curve = line<number | undefined>((_, i) => i, yOf).defined(isDefined)
  const shade = area<number | undefined>((_, i) => i, yOf(ideal), yOf).defined(isDefined)
  const suffix = unit === '%' ? unit : ''
  return (
    <div className={styles.gauge} style={{ gridRow: row }} role="group" aria-label={label} data-gauge={name}>
      <div className={styles.reading}>
        <GaugeValue gauge={gauge} limit={limit} value={value} />
        <small>{before !== undefined && `was ${formatValue(before)}${unitAfter(formatValue(before), unit)}`}</small>
      </div>
      <div className={styles.chart}>
        {goal !== undefined && <small style={{ top: `${yOf(goal)}%` }} />}
        <svg viewBox={`0 0 ${LIVE_CHART_POINTS - 1} 100`} preserveAspectRatio="none" aria-hidden="true">
          {showsFailures && <path className={styles.shade} d={shade(series) ?? ''} />}
          <path className={styles.line} d={curve(series) ?? ''} />
        </svg>
        {value !== undefined && <i style={{ top: `${yOf(value)}%` }} />}
      </div>
      <div className={styles.axis} aria-hidden="true">
        <span>
          {axis[1]}
          {gauge.isAxisFixed && '+'}
          {suffix}
        </span>
        <span hidden={goal !== undefined && yOf(goal) > MAX_GOAL_DEPTH}>
          {axis[0]}
          {axis[0] > 0 && suffix}
        </span>
        {goal !== undefined && (
          <b style={{ '--top': yOf(goal) / 100 } as CSSProperties}>
            {goal}
            {suffix}
          </b>
        )}
      </div>
    </div>
  )
}
