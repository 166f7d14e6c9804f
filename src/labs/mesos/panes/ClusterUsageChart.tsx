import { scaleLinear } from 'd3-scale'
import { area, curveStepAfter, stack } from 'd3-shape'
import { useId, useMemo } from 'react'
import type { Recording } from '../../../engine/record/recording.ts'
import { formatResourceShare, type ResourceKind } from '../../../protocols/mesos/resources.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStylesByName, getFrameworkFill } from '../model/frameworkStyle.ts'
import type { ClusterUsageSample } from '../model/usage.ts'
import styles from './ClusterUsageChart.module.css'

/** The size and margins of the chart, in SVG units. The chart is scaled to the width of the pane. */
const SIZE = { width: 184, height: 68, left: 40, right: 4, top: 6, bottom: 18 } as const

/**
 * Maps a step number to its position on the timeline. Steps at which playback stops are 1 unit apart. The steps that
 * playback skips lie closer together.
 */
type StepPositions = Pick<Recording<MesosNodeState>, 'timelinePositionOf'>

interface ClusterUsageChartProps {
  title: string
  kind: ResourceKind
  points: readonly ClusterUsageSample[]
  places: StepPositions
  length: number
  cursor: number
  identities: FrameworkStylesByName
}

/** Charts each framework's use of one resource over the steps. The part after the current step is pale. */
export function ClusterUsageChart({ title, kind, points, places, length, cursor, identities }: ClusterUsageChartProps) {
  const id = useId()
  const names = useMemo(() => [...identities.keys()], [identities])
  const x = useMemo(() => xScale(places, length), [places, length])
  const paths = useMemo(() => buildAreas(points, kind, names, length, x), [points, kind, names, length, x])
  const now = x(Math.min(cursor, length))
  const areas = paths.map(({ name, path }) => (
    <path key={name} className={styles.area} d={path} fill={getFrameworkFill(identities.get(name))} />
  ))
  const current = points.findLast(({ step }) => step <= cursor)?.shares[kind] ?? {}
  const summary = names.map((name) => `${name} ${formatResourceShare(current[name] ?? 0)}`).join(', ')
  return (
    <figure className={styles.chart}>
      <figcaption>{title}</figcaption>
      <svg
        viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
        role="img"
        aria-label={`${title}. At this step: ${summary || 'none in use'}.`}
      >
        {[0, 0.5, 1].map((share) => (
          <g key={share}>
            <line className={styles.grid} x1={SIZE.left} x2={SIZE.width - SIZE.right} y1={y(share)} y2={y(share)} />
            <text className={styles.tick} x={SIZE.left - 5} y={y(share)} dy="0.34em">
              {formatResourceShare(share)}
            </text>
          </g>
        ))}
        <clipPath id={id}>
          <rect width={Math.max(0, now)} height={SIZE.height} />
        </clipPath>
        <g className={styles.future}>{areas}</g>
        <g clipPath={`url(#${CSS.escape(id)})`}>{areas}</g>
        <line className={styles.now} x1={now} x2={now} y1={SIZE.top - 4} y2={SIZE.height - SIZE.bottom} />
        <text className={styles.nowText} x={clamp(now, SIZE.left + 14, SIZE.width - 18)} y={SIZE.height - 4}>
          now
        </text>
      </svg>
    </figure>
  )
}

const y = scaleLinear([0, 1], [SIZE.height - SIZE.bottom, SIZE.top])

function xScale(places: StepPositions, length: number): (step: number) => number {
  const scale = scaleLinear([0, Math.max(1, places.timelinePositionOf(length))], [SIZE.left, SIZE.width - SIZE.right])
  return (step) => scale(places.timelinePositionOf(step))
}

/** Returns one stacked area for each framework. An area keeps its height until the next change. */
function buildAreas(
  points: readonly ClusterUsageSample[],
  kind: ResourceKind,
  names: readonly string[],
  length: number,
  x: (step: number) => number,
) {
  const last = points.at(-1)
  const all = last === undefined ? [] : [...onePerPixel(points, x), { ...last, step: length }]
  const series = stack<ClusterUsageSample>()
    .keys([...names])
    .value(({ shares }, name) => shares[kind][name] ?? 0)(all)
  const shape = area<(typeof series)[number][number]>()
    .x(({ data }) => x(data.step))
    .y0(([low]) => y(low))
    .y1(([, high]) => y(high))
    .curve(curveStepAfter)
  return series.map((item) => ({ name: item.key, path: shape(item) ?? '' }))
}

/** Keeps only the last point in each pixel column, because a long run has more points than pixels. */
function onePerPixel(points: readonly ClusterUsageSample[], x: (step: number) => number): ClusterUsageSample[] {
  return points.filter((point, i) => {
    const next = points[i + 1]
    return next === undefined || Math.floor(x(next.step)) !== Math.floor(x(point.step))
  })
}
