import { sort } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { curveToSvgPath } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { JobLayout } from '../layout/jobLayout.ts'
import type { ShuffleLineShape } from '../layout/shuffleLines.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { PartitionFetchStatus } from '../model/reduceTasks.ts'
import styles from './ShuffleLines.module.css'
import { toneOfReducer } from './shapes.tsx'

/** The width of a band for each pair, and its limits. */
const BAND_WIDTH = { perPair: 9, min: 1.5, max: 24 } as const

const DASHED_LANE = { strokeDasharray: '3 5', opacity: 0.7 }
const LANE_LOOKS: Readonly<Record<PartitionFetchStatus, object>> = {
  none: { ...paintLine('faint', 1.25), opacity: 0.55 },
  asked: DASHED_LANE,
  coming: DASHED_LANE,
  here: { opacity: 0.5 },
}

/**
 * Draws the lanes from the partitions to their reducers. A partition in flight draws its own path, so its lane only
 * adds the arrowhead. During the shuffle, a sent partition has a band whose width shows its number of pairs. The
 * band alone stands for a partition that has arrived.
 */
export function ShuffleLines({ shuffle, layout, viewModel, replicas }: JobFigureAtStep) {
  const pairsOf = ({ map, reducer }: ShuffleLineShape) => viewModel.maps[map]?.partitions?.[reducer]?.records ?? 0
  const maxWidth = Math.min(
    BAND_WIDTH.max,
    (0.5 * (layout.bottom - layout.top)) / shuffle.length,
    layout.columns.lanes.width / 10,
  )
  // The scale comes from the pairs before combining, so that a combiner makes the bands narrower.
  const uncombined = maxOverItems(viewModel.maps, ({ pairs }) => (pairs ?? 0) / viewModel.reduces.length, 1)
  const widthPerPair = Math.min(BAND_WIDTH.perPair, maxWidth / Math.max(uncombined, maxOverItems(shuffle, pairsOf, 1)))
  // Bands would compete with the followed key.
  const isKeyFollowed = shuffle.some(({ hasMarkedKey }) => hasMarkedKey)
  // The lanes of the followed key come last, so that they lie on top.
  const lanes = sort(shuffle, ({ hasMarkedKey }) => Number(hasMarkedKey)).map((lane) => {
    const { map, reducer, status, curve, hasMarkedKey } = lane
    const hasBand = layout.focus === 'shuffle' && !isKeyFollowed && (status === 'here' || status === 'moving')
    const tone = toneOfReducer(reducer)
    const look = status === 'moving' ? { fill: TONES[tone].line } : LANE_LOOKS[status]
    return (
      <g key={`${map} ${reducer}`} className={styles.lanes}>
        {hasBand && (
          <path
            data-band={status}
            {...paintLine(tone, Math.max(BAND_WIDTH.min, pairsOf(lane) * widthPerPair))}
            strokeOpacity={0.36}
            d={curveToSvgPath(curve)}
          />
        )}
        <path
          data-piece={`${map} ${reducer}`}
          data-standing={status}
          data-marked={hasMarkedKey}
          {...paintLine(tone, 1.75)}
          {...look}
          {...(hasBand && status === 'here' && { stroke: 'none' })}
          {...(hasMarkedKey && { opacity: 1 })}
          strokeLinecap="round"
          strokeLinejoin="round"
          d={status === 'moving' ? `M${curve.to.x - 2} ${curve.to.y}l-12 -6v12z` : curveToSvgPath(curve)}
        />
      </g>
    )
  })
  return (
    <>
      {replicas.length === 0 && (
        <path
          key={layout.focus}
          className={styles.rows}
          {...LANE_LOOKS.none}
          d={pathThroughPlaceholders(layout, viewModel)}
        />
      )}
      {lanes}
    </>
  )
}

/** Connects each task to the placeholder of its output file. The boxes cover the rest of each line. */
function pathThroughPlaceholders({ columns, reduceRows, isMapOnly }: JobLayout, { outputs }: JobViewModel): string {
  const { map, reduce, output } = columns
  const line = (row: JobLayout['rows'][number], from: number, to: number) => `M${from} ${row.y + row.height / 2}H${to}`
  const afterShuffle = reduceRows.map((row, i) =>
    output.width > 0 && outputs[i]?.status !== 'stored'
      ? line(row, (isMapOnly ? map : reduce).x + 2, output.x + output.width / 2)
      : '',
  )
  return afterShuffle.join('')
}
