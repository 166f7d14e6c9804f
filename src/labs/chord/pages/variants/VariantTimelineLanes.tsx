import type { StepAxis } from '../../../../scene/timeline/stepAxis.ts'
import styles from './VariantsTimeline.module.css'
import type { ComparedVariant, VariantComparison } from './variantComparison.ts'

/** The top margin, the height of one variant's lane, and the thickness of its bar, in pixels. */
const VARIANT_LANE_SIZES = { top: 8, lane: 17, bar: 7 } as const

/** Ticks that are closer than this many pixels would merge into a gray band. */
const MIN_TICK_GAP = 4

/** Returns the y coordinate below the last lane. */
export const variantLanesBottomY = (count: number) => VARIANT_LANE_SIZES.top + count * VARIANT_LANE_SIZES.lane

/**
 * Draws one lane per variant: a bar while it works on an action, a line while it waits for the other variants, and red
 * while an invariant is violated.
 */
export function VariantTimelineLanes({ comparison, axis }: { comparison: VariantComparison; axis: StepAxis }) {
  const { alignment, columns } = comparison
  const begins = alignment.starts.filter((_, part) => part > 0 && alignment.widthOf(part) > 0)
  return (
    <>
      {dropCloseTicks(begins, axis).map((start) => (
        <path
          key={start}
          className={styles.tick}
          d={`M${axis.x(start).toFixed(1)} 2V${variantLanesBottomY(columns.length) + 2}`}
        />
      ))}
      {columns.map((column, index) => (
        <Lane key={column.variant} column={column} index={index} comparison={comparison} axis={axis} />
      ))}
    </>
  )
}

interface LaneProps {
  column: ComparedVariant
  index: number
  comparison: VariantComparison
  axis: StepAxis
}

function Lane({ column, index, comparison: { alignment }, axis }: LaneProps) {
  const y = VARIANT_LANE_SIZES.top + index * VARIANT_LANE_SIZES.lane + VARIANT_LANE_SIZES.lane / 2
  const from = (position: number) => axis.x(position).toFixed(1)
  let busy = ''
  let waiting = ''
  alignment.starts.forEach((start, part) => {
    const worked = start + alignment.stopsIn(index, part)
    const end = start + alignment.widthOf(part)
    if (worked > start) busy += `M${from(start)} ${y}H${from(worked)}`
    if (end > worked) waiting += `M${from(worked)} ${y}H${from(end)}`
  })
  const broken = column.broken.map(({ from: first, to }) => `M${from(Math.max(0, first - 1))} ${y}H${from(to)}`)
  return (
    <g data-lane={column.variant}>
      <path className={styles.waiting} d={waiting} />
      <path className={styles.busy} d={busy} strokeWidth={VARIANT_LANE_SIZES.bar} />
      <path className={styles.broken} d={broken.join('')} strokeWidth={VARIANT_LANE_SIZES.bar} />
      {column.broken.map(({ from: first }) => (
        <path
          key={first}
          className={styles.cross}
          data-broken={first}
          d={`M${axis.x(first) - 4} ${y - 4}l8 8m0 -8l-8 8`}
        />
      ))}
    </g>
  )
}

/** Drops the positions that are too close to the previous one. */
function dropCloseTicks(positions: readonly number[], axis: StepAxis): number[] {
  const kept: number[] = []
  for (const position of positions) {
    const last = kept.at(-1)
    if (last === undefined || axis.x(position) - axis.x(last) >= MIN_TICK_GAP) kept.push(position)
  }
  return kept
}
