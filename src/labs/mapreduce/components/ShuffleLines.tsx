import { curveToSvgPath } from '../../../scene/graphics/geometry.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { JobLayout } from '../layout/jobLayout.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import styles from './ShuffleLines.module.css'
import { colorVariantOfReducer } from './shapes.tsx'
import ink from './textStyles.module.css'

const LEGEND_ENTRIES = [
  { status: 'here', label: 'sent', x: 0 },
  { status: 'coming', label: 'not sent yet', x: 104 },
] as const
const LEGEND_WIDTH = 250

/**
 * Draws the lanes from the partitions to their reducers. A partition in flight draws its own path, so its lane only
 * adds the arrowhead.
 */
export function ShuffleLines({ shuffle, layout, viewModel, replicas, titles }: JobFigureAtStep) {
  const { zoom } = layout
  const lanes = shuffle.map(({ map, reducer, status, curve, hasMarkedKey }) => (
    <path
      key={`${map} ${reducer}`}
      className={styles.lane}
      data-piece={`${map} ${reducer}`}
      data-standing={status}
      data-variant={colorVariantOfReducer(reducer)}
      data-marked={hasMarkedKey}
      strokeWidth={1.75 * zoom}
      d={
        status === 'moving'
          ? `M${curve.to.x - 2} ${curve.to.y}l${-12 * zoom} ${-6 * zoom}v${12 * zoom}z`
          : curveToSvgPath(curve)
      }
    />
  ))
  return (
    <>
      {replicas.length === 0 && (
        <path key={layout.focus} className={styles.rows} d={pathThroughPlaceholders(layout, viewModel)} />
      )}
      {lanes}
      <LaneLegend layout={layout} titles={titles} />
    </>
  )
}

/** Labels the two looks of a pair and its lane, if there is space to the left of the shuffle's heading. */
function LaneLegend({ layout, titles }: Pick<JobFigureAtStep, 'layout' | 'titles'>) {
  const { zoom, focus, scale, hasNodes, fontSizes } = layout
  const heading = titles.find((title) => title.focus === 'shuffle')
  // The messages of the node row cross the headings.
  if (!heading || focus !== 'shuffle' || scale !== 'boxes' || hasNodes) return null
  if (heading.x - heading.bar.x < LEGEND_WIDTH * zoom) return null
  return LEGEND_ENTRIES.map(({ status, label, x }) => (
    <g
      key={status}
      data-variant={colorVariantOfReducer(0)}
      transform={`translate(${heading.bar.x + x * zoom} ${heading.y + heading.height / 2}) scale(${zoom})`}
    >
      <rect className={styles.sample} data-standing={status} x={1} y={-6} width={22} height={14} rx={7} />
      <path className={styles.lane} data-standing={status} strokeWidth={1.75} d="M27 1h26" />
      <text className={ink.faint} x={59} y={5.5} fontSize={fontSizes.text / zoom}>
        {label}
      </text>
    </g>
  ))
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
