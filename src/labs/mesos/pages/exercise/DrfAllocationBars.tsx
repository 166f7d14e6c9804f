import { sum } from 'd3-array'
import { type DrfAllocation, dominantResourcesOf } from '../../../../page-models/mesos/drf-exercise/drfRounds.ts'
import { formatDrfShare } from '../../../../page-models/mesos/drf-exercise/drfText.ts'
import {
  formatResourceAmount,
  formatResourcesWithoutBrackets,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../../../protocols/mesos/resources.ts'
import { assignFrameworkStyleIndices, getColorAndPattern } from '../../model/frameworkStyle.ts'
import styles from './DrfExercise.module.css'

const SIZE = { width: 420, height: 330 }
const BAR = { top: 28, height: 300, gap: 20 }
/** A segment gets a label only if it is at least this tall. The table beside the figure has all values. */
const MIN_LABELED_HEIGHT = 18
const PERCENTAGE_WIDTH = 62
const LETTER_WIDTH = 10

/** Shortens a name so that it fits in a bar together with its percentage. */
function shortenName(name: string, barWidth: number): string {
  const maxLength = Math.floor((barWidth - PERCENTAGE_WIDTH) / LETTER_WIDTH)
  return name.length > maxLength ? `${name.slice(0, maxLength - 1)}…` : name
}

/** Draws one bar per resource, divided among the frameworks, like Figure 3 of the DRF paper. */
export function DrfAllocationBars({ capacity, allocation }: { capacity: Resources; allocation: DrfAllocation }) {
  const { shares } = allocation
  const kinds = resourceKindsOf(capacity)
  const looks = assignFrameworkStyleIndices(shares.map(({ framework }) => framework))
  const width = (SIZE.width - 2 - BAR.gap * (kinds.length - 1)) / kinds.length
  const holdings = shares.map(
    ({ framework, allocated }) => `${framework} holds ${formatResourcesWithoutBrackets(allocated)}.`,
  )
  return (
    <svg
      className={styles.bars}
      viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
      role="img"
      aria-label={`The cluster has ${formatResourcesWithoutBrackets(capacity)}. ${holdings.join(' ')}`}
    >
      {kinds.map((kind, column) => {
        const total = resourceAmount(capacity, kind)
        const fractions = shares.map(({ allocated }) => resourceAmount(allocated, kind) / total)
        const free = resourceAmount(allocation.free, kind)
        const freeHeight = (free / total) * BAR.height
        return (
          <g key={kind} transform={`translate(${1 + column * (width + BAR.gap)} ${BAR.top})`}>
            <text className={styles.total} x={width / 2} y={-14}>
              {formatResourceAmount(kind, total)}
            </text>
            <rect className={styles.free} width={width} height={BAR.height} />
            {freeHeight >= MIN_LABELED_HEIGHT && (
              <text className={styles.muted} x={width / 2} y={freeHeight / 2}>
                {formatResourceAmount(kind, free)} left
              </text>
            )}
            {shares.map(({ framework, allocated }, index) => {
              const fraction = fractions[index] ?? 0
              const height = fraction * BAR.height
              const y = BAR.height * (1 - sum(fractions.slice(0, index + 1)))
              const { colour } = getColorAndPattern(looks[index] ?? 0)
              return (
                <g
                  key={framework}
                  className={dominantResourcesOf(allocated, capacity).includes(kind) ? styles.dominant : undefined}
                >
                  <rect
                    y={y}
                    width={width}
                    height={height}
                    fill={`var(--cat-${colour}-tint)`}
                    stroke={`var(--cat-${colour})`}
                  />
                  {height >= MIN_LABELED_HEIGHT && (
                    <text x={width / 2} y={y + height / 2}>
                      {shortenName(framework, width)}: {formatDrfShare(fraction)}
                    </text>
                  )}
                </g>
              )
            })}
          </g>
        )
      })}
    </svg>
  )
}
