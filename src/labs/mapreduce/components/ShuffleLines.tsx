import { sort } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { curveToSvgPath } from '../../../scene/graphics/geometry.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { JobLayout } from '../layout/jobLayout.ts'
import type { ShuffleLineShape } from '../layout/shuffleLines.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import styles from './ShuffleLines.module.css'
import { colorVariantOfReducer } from './shapes.tsx'

/** The width of a band for each pair, and its limits, in pixels before zoom. */
const BAND_WIDTH = { perPair: 9, min: 1.5, max: 24 } as const

/**
 * Draws the lanes from the partitions to their reducers. A partition in flight draws its own path, so its lane only
 * adds the arrowhead. During the shuffle, a sent partition has a band whose width shows its number of pairs.
 */
export function ShuffleLines({ shuffle, layout, viewModel, replicas }: JobFigureAtStep) {
  const { zoom } = layout
  const pairsOf = ({ map, reducer }: ShuffleLineShape) => viewModel.maps[map]?.partitions?.[reducer]?.records ?? 0
  const maxWidth = Math.min(
    BAND_WIDTH.max * zoom,
    (0.5 * (layout.bottom - layout.top)) / shuffle.length,
    layout.columns.lanes.width / 10,
  )
  // The scale comes from the pairs before combining, so that a combiner makes the bands narrower.
  const uncombined = maxOverItems(viewModel.maps, ({ pairs }) => (pairs ?? 0) / viewModel.reduces.length, 1)
  const widthPerPair = Math.min(
    BAND_WIDTH.perPair * zoom,
    maxWidth / Math.max(uncombined, maxOverItems(shuffle, pairsOf, 1)),
  )
  // Bands would compete with the followed key.
  const isKeyFollowed = shuffle.some(({ hasMarkedKey }) => hasMarkedKey)
  // The lanes of the followed key come last, so that they lie on top.
  const lanes = sort(shuffle, ({ hasMarkedKey }) => Number(hasMarkedKey)).map((lane) => {
    const { map, reducer, status, curve, hasMarkedKey } = lane
    const hasBand = layout.focus === 'shuffle' && !isKeyFollowed && (status === 'here' || status === 'moving')
    return (
      <g key={`${map} ${reducer}`} data-variant={colorVariantOfReducer(reducer)}>
        {hasBand && (
          <path
            className={styles.band}
            data-band={status}
            strokeWidth={Math.max(BAND_WIDTH.min, pairsOf(lane) * widthPerPair)}
            d={curveToSvgPath(curve)}
          />
        )}
        <path
          className={styles.lane}
          data-piece={`${map} ${reducer}`}
          data-standing={status}
          data-marked={hasMarkedKey}
          strokeWidth={1.75 * zoom}
          d={
            status === 'moving'
              ? `M${curve.to.x - 2} ${curve.to.y}l${-12 * zoom} ${-6 * zoom}v${12 * zoom}z`
              : curveToSvgPath(curve)
          }
        />
      </g>
    )
  })
  return (
    <>
      {replicas.length === 0 && (
        <path key={layout.focus} className={styles.rows} d={pathThroughPlaceholders(layout, viewModel)} />
      )}
      {lanes}
    </>
  )
}

/** Connects the placeholders of the phases that a task has not reached yet. The boxes cover the rest of each line. */
function pathThroughPlaceholders(
  { columns, rows, reduceRows, isMapOnly }: JobLayout,
  { maps, outputs }: JobViewModel,
): string {
  const { split, partition, reduce, output } = columns
  const line = (row: JobLayout['rows'][number], from: number, to: number) => `M${from} ${row.y + row.height / 2}H${to}`
  const beforeShuffle = rows.map((row, i) =>
    partition.width > 0 && maps[i]?.partitions === undefined
      ? line(row, split.x + 2, partition.x + partition.width)
      : '',
  )
  const afterShuffle = reduceRows.map((row, i) =>
    output.width > 0 && outputs[i]?.status !== 'stored'
      ? line(row, (isMapOnly ? split : reduce).x + 2, output.x + output.width / 2)
      : '',
  )
  return [...beforeShuffle, ...afterShuffle].join('')
}
