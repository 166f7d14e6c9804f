import type { SharedTimelineOfRuns } from '../../../../scene/timeline/runAlignment.ts'
import type { StepAxis } from '../../../../scene/timeline/stepAxis.ts'
import styles from './ChordVariantsTimeline.module.css'
import type { ChordVariantComparison, VariantRunWithViolations } from './variantComparison.ts'
import { findTimelinePositionsOfActions } from './variantComparison.ts'

const TOP_MARGIN = 8
const LANE_HEIGHT = 17
const BAR_THICKNESS = 7

/** Ticks that are closer than this many pixels would merge into a gray band. */
const MIN_TICK_GAP = 4

/** Returns the y coordinate below the last lane. */
export const yBelowLastVariantLane = (count: number) => TOP_MARGIN + count * LANE_HEIGHT

/**
 * Draws one timeline row for each variant. The row is a thick bar while the variant works on an action, and a dotted
 * line while it waits for the other variants. It is red while an invariant is violated.
 */
export function VariantTimelineLanes({ comparison, axis }: { comparison: ChordVariantComparison; axis: StepAxis }) {
  const { alignment, columns } = comparison
  const begins = findTimelinePositionsOfActions(comparison).map((position) => position - 1)
  return (
    <>
      {dropCloseTicks(begins, axis).map((start) => (
        <path
          key={start}
          className={styles.tick}
          d={`M${axis.x(start).toFixed(1)} 2V${yBelowLastVariantLane(columns.length) + 2}`}
        />
      ))}
      {columns.map((column, index) => (
        <Lane key={column.variant} column={column} index={index} alignment={alignment} axis={axis} />
      ))}
    </>
  )
}

interface LaneProps {
  column: VariantRunWithViolations
  index: number
  alignment: SharedTimelineOfRuns
  axis: StepAxis
}

function Lane({ column, index, alignment, axis }: LaneProps) {
  const y = TOP_MARGIN + (index + 0.5) * LANE_HEIGHT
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
      <path className={styles.busy} d={busy} strokeWidth={BAR_THICKNESS} />
      <path className={styles.broken} d={broken.join('')} strokeWidth={BAR_THICKNESS} />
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
