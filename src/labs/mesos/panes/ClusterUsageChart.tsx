import { scaleLinear } from 'd3-scale'
import { useMemo } from 'react'
import type { Recording } from '../../../engine/record/recording.ts'
import { formatResourceShare, type ResourceKind } from '../../../protocols/mesos/resources.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { ChartPlayhead, StackedAreas } from '../../../ui/chart/timeSeriesMarks.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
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
  const x = useMemo(() => xScale(places, length), [places, length])
  const areas = useMemo(() => {
    const last = points.at(-1)
    return (
      <StackedAreas
        samples={last ? [...onePerPixel(points, x), { ...last, step: length }] : []}
        layers={[...identities].map(([name, style]) => ({
          name,
          ...paintLine('inverse', 0.5),
          fill: getFrameworkFill(style),
        }))}
        amountOf={({ shares }, name) => shares[kind][name] ?? 0}
        x={({ step }) => x(step)}
        y={y}
      />
    )
  }, [points, kind, identities, length, x])
  const now = x(Math.min(cursor, length))
  const current = points.findLast(({ step }) => step <= cursor)?.shares[kind] ?? {}
  const summary = [...identities.keys()].map((name) => `${name} ${formatResourceShare(current[name] ?? 0)}`).join(', ')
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
            <path d={`M${SIZE.left} ${y(share)}H${SIZE.width - SIZE.right}`} {...paintLine('background')} />
            <FigureText
              x={SIZE.left - 5}
              y={y(share)}
              text={formatResourceShare(share)}
              size={13}
              tone="muted"
              anchor="end"
            />
          </g>
        ))}
        {areas}
        <ChartPlayhead x={now} right={SIZE.width} bottom={y(0)} />
        <FigureText
          x={clamp(now, SIZE.left + 14, SIZE.width - 18)}
          y={SIZE.height - 8.5}
          text="now"
          size={13}
          weight={600}
          tone="strong"
          anchor="middle"
        />
      </svg>
    </figure>
  )
}

const y = scaleLinear([0, 1], [SIZE.height - SIZE.bottom, SIZE.top])

function xScale(places: StepPositions, length: number): (step: number) => number {
  const scale = scaleLinear([0, Math.max(1, places.timelinePositionOf(length))], [SIZE.left, SIZE.width - SIZE.right])
  return (step) => scale(places.timelinePositionOf(step))
}

/** Keeps only the last point in each pixel column, because a long run has more points than pixels. */
function onePerPixel(points: readonly ClusterUsageSample[], x: (step: number) => number): ClusterUsageSample[] {
  return points.filter((point, i) => {
    const next = points[i + 1]
    return next === undefined || Math.floor(x(next.step)) !== Math.floor(x(point.step))
  })
}
