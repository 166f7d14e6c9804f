import { range, sum } from 'd3-array'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { JOB_TEXT_SIZE } from '../layout/jobLayout.ts'
import type { TaskTileGrid, TaskTileState } from '../layout/taskTiles.ts'
import { countFetchedPartitions } from '../model/reduceTasks.ts'
import { svgFillForReducer } from './shapes.tsx'

type TileLooks = Readonly<Record<TaskTileState, object>>

const MAP_TILES: TileLooks = {
  waiting: paintLine('faint'),
  running: { ...paintLine('plain'), fill: TONES.message.tint },
  again: paintShape('joining'),
  done: { ...paintLine('muted'), fill: 'var(--band-b)' },
}
/** A reducer's tile is only an outline, because its fill shows the share of its input that it has fetched. */
const REDUCE_TILES: TileLooks = {
  waiting: paintLine('faint'),
  running: paintLine('plain'),
  again: paintLine('joining', 2),
  done: paintLine('plain'),
}
const FONT_SIZE = 14

/** Draws a job that has too many tasks for boxes, with one tile per task and the number of tasks in each state. */
export function TaskTiles({ tiles, layout, viewModel }: JobFigureAtStep) {
  if (tiles === undefined) return null
  const { maps, reduces } = tiles
  const y = layout.top + 7
  const fetched = sum(viewModel.reduces, countFetchedPartitions)
  const shuffleX = (maps.area.x + maps.area.width + reduces.area.x) / 2
  return (
    <g>
      <FigureText x={maps.area.x} y={y} text={formatProgress(maps)} />
      {!layout.isMapOnly && <FigureText x={reduces.area.x} y={y} text={formatProgress(reduces)} />}
      <Grid grid={maps} looks={MAP_TILES} letter="m" />
      <g data-tiles="reduce">
        {viewModel.reduces.map((reduce, i) => {
          const box = reduces.boxOf(i) as PixelRect
          const fetchedShare =
            reduce.status === 'done' ? 1 : countFetchedPartitions(reduce) / Math.max(1, viewModel.maps.length)
          const height = box.height * fetchedShare
          return <rect key={i} fill={svgFillForReducer(i)} {...box} y={box.y + box.height - height} height={height} />
        })}
        <Grid grid={reduces} looks={REDUCE_TILES} letter="r" />
      </g>
      {fetched > 0 && (
        <text x={shuffleX} y={y + 5} textAnchor="middle" fontSize={FONT_SIZE} fill={TONES.plain.ink}>
          <tspan fill={TONES.strong.ink} fontWeight={650}>
            {formatWithSeparators(fetched)}
          </tspan>
          {layout.columns.lanes.width >= 140 ? ' fetches done' : ' fetched'}
        </text>
      )}
    </g>
  )
}

/** Draws the tiles of one kind of task, and their names if the tiles are large enough. */
function Grid({ grid, looks, letter }: { grid: TaskTileGrid; looks: TileLooks; letter: string }) {
  return (
    <>
      {typedObjectKeys(looks).map(
        (state) =>
          grid.paths[state] !== '' && <path key={state} {...looks[state]} data-tiles={state} d={grid.paths[state]} />,
      )}
      {grid.side >= 34 &&
        range(grid.total).map((i) => (
          <FigureText
            key={i}
            {...rectCenter(grid.boxOf(i) as PixelRect)}
            anchor="middle"
            size={JOB_TEXT_SIZE}
            tone="strong"
            weight={600}
            outline={4}
            text={`${letter}${i}`}
          />
        ))}
    </>
  )
}

/** Returns a text such as "412 of 2,000 done, 12 running, 3 rerunning", without the parts that do not fit. */
function formatProgress({ counts, total, area }: TaskTileGrid): string {
  const parts = [`${formatWithSeparators(counts.done)} of ${formatWithSeparators(total)} done`]
  if (counts.running > 0) parts.push(`${formatWithSeparators(counts.running)} running`)
  if (counts.again > 0) parts.push(`${formatWithSeparators(counts.again)} rerunning`)
  while (parts.length > 1 && estimateTextWidth(parts.join(', '), FONT_SIZE) > area.width) parts.pop()
  return parts.join(', ')
}
