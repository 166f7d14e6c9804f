import { range, sum } from 'd3-array'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { nodeChipFontSize } from '../layout/nodeChips.ts'
import type { TaskTileGrid } from '../layout/taskTiles.ts'
import { countFetchedPartitions } from '../model/reduceTasks.ts'
import { CenteredText, svgFillForReducer } from './shapes.tsx'
import styles from './TaskTiles.module.css'
import ink from './textStyles.module.css'

/** Draws a job that has too many tasks for boxes, with one tile per task and the number of tasks in each state. */
export function TaskTiles({ tiles, layout, viewModel }: JobFigureAtStep) {
  if (tiles === undefined) return null
  const { maps, reduces } = tiles
  const y = layout.top + 12 * layout.zoom
  const fetched = sum(viewModel.reduces, countFetchedPartitions)
  const shuffleX = (maps.area.x + maps.area.width + reduces.area.x) / 2
  return (
    <g fontSize={nodeChipFontSize(layout.zoom)}>
      <text className={ink.plain} x={maps.area.x} y={y}>
        {formatProgress(maps, layout.zoom)}
      </text>
      <text className={ink.plain} x={reduces.area.x} y={y}>
        {!layout.isMapOnly && formatProgress(reduces, layout.zoom)}
      </text>
      <Grid grid={maps} className={styles.tiles} letter="m" />
      <g data-tiles="reduce">
        {viewModel.reduces.map((reduce, i) => {
          const box = reduces.boxOf(i) as PixelRect
          const fetchedShare =
            reduce.status === 'done' ? 1 : countFetchedPartitions(reduce) / Math.max(1, viewModel.maps.length)
          const height = box.height * fetchedShare
          return <rect key={i} fill={svgFillForReducer(i)} {...box} y={box.y + box.height - height} height={height} />
        })}
        <Grid grid={reduces} className={styles.outlines} letter="r" />
      </g>
      {fetched > 0 && (
        <text className={ink.plain} x={shuffleX} y={y} textAnchor="middle">
          <tspan className={ink.strong}>{formatWithSeparators(fetched)}</tspan>
          {layout.columns.lanes.width >= 140 * layout.zoom ? ' fetches done' : ' fetched'}
        </text>
      )}
    </g>
  )
}

/** Draws the tiles of one kind of task, and their names if the tiles are large enough. */
function Grid({ grid, className, letter }: { grid: TaskTileGrid; className: string | undefined; letter: string }) {
  return (
    <>
      <g className={className}>
        {Object.entries(grid.paths).map(
          ([state, path]) =>
            path !== '' && <path key={state} className={styles[`tile_${state}`]} data-tiles={state} d={path} />,
        )}
      </g>
      {grid.side >= 34 &&
        range(grid.total).map((i) => (
          <CenteredText key={i} box={grid.boxOf(i) as PixelRect} className={styles.name} fontSize={13}>
            {letter}
            {i}
          </CenteredText>
        ))}
    </>
  )
}

/** Returns a text such as "412 of 2,000 done, 12 running, 3 rerunning", without the parts that do not fit. */
function formatProgress({ counts, total, area }: TaskTileGrid, zoom: number): string {
  const parts = [`${formatWithSeparators(counts.done)} of ${formatWithSeparators(total)} done`]
  if (counts.running > 0) parts.push(`${formatWithSeparators(counts.running)} running`)
  if (counts.again > 0) parts.push(`${formatWithSeparators(counts.again)} rerunning`)
  while (parts.length > 1 && estimateTextWidth(parts.join(', '), nodeChipFontSize(zoom)) > area.width) parts.pop()
  return parts.join(', ')
}
