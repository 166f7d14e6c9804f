import { sum } from 'd3-array'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { TaskTileGrid } from '../layout/taskTiles.ts'
import { CenteredText, reducerFillStyle } from './shapes.tsx'
import styles from './TaskTiles.module.css'
import ink from './textStyles.module.css'

/** Draws a job that has too many tasks for boxes, with one tile per task and the number of tasks in each state. */
export function TaskTiles({ drawing: { tiles, layout, viewModel } }: { drawing: JobFigureAtStep }) {
  if (tiles === undefined) return null
  const { maps, reduces, copied } = tiles
  const y = layout.top + 12 * layout.zoom
  const size = Math.max(13, 14 * layout.zoom)
  const fetched = sum(viewModel.reduces, ({ pieces }) => pieces.filter((piece) => piece === 'here').length)
  const shuffleX = (maps.area.x + maps.area.width + reduces.area.x) / 2
  return (
    <g fontSize={size}>
      <text className={ink.plain} x={maps.area.x} y={y}>
        {formatProgress(maps)}
      </text>
      <text className={ink.plain} x={reduces.area.x} y={y}>
        {!layout.isMapOnly && formatProgress(reduces)}
      </text>
      <Grid grid={maps} />
      <TileLabels grid={maps} count={viewModel.maps.length} letter="m" />
      <g data-tiles="reduce">
        {copied.map((share, i) => {
          const box = reduces.boxOf(i)
          if (box === undefined) return null
          const height = box.height * share
          const y = box.y + box.height - height
          return <rect key={i} fill={reducerFillStyle(i)} x={box.x} y={y} width={box.width} height={height} />
        })}
        <Grid grid={reduces} outline />
        <TileLabels grid={reduces} count={viewModel.reduces.length} letter="r" />
      </g>
      {fetched > 0 && (
        <text className={ink.plain} x={shuffleX} y={maps.area.y + 26 * layout.zoom} textAnchor="middle">
          <tspan className={ink.strong}>{fetched.toLocaleString('en')}</tspan>
          <tspan x={shuffleX} dy="1.4em">
            fetches done
          </tspan>
        </text>
      )}
    </g>
  )
}

function Grid({ grid, outline = false }: { grid: TaskTileGrid; outline?: boolean }) {
  return (
    <g className={outline ? styles.outlines : styles.tiles}>
      {(['waiting', 'running', 'again', 'done'] as const).map(
        (state) =>
          grid.paths[state] !== '' && (
            <path key={state} className={styles[`tile_${state}`]} data-tiles={state} d={grid.paths[state]} />
          ),
      )}
    </g>
  )
}

/** Draws the task names if the tiles are large enough. */
function TileLabels({ grid, count, letter }: { grid: TaskTileGrid; count: number; letter: string }) {
  if (grid.side < 34) return null
  return Array.from({ length: count }, (_, i) => {
    const box = grid.boxOf(i)
    return (
      box && (
        <CenteredText key={i} box={box} className={styles.name} fontSize={13}>
          {letter}
          {i}
        </CenteredText>
      )
    )
  })
}

/** Returns a text such as "412 of 2,000 done, 12 running, 3 rerunning". */
function formatProgress({ counts }: TaskTileGrid): string {
  const total = counts.waiting + counts.running + counts.again + counts.done
  const number = (count: number) => count.toLocaleString('en')
  const parts = [`${number(counts.done)} of ${number(total)} done`]
  if (counts.running > 0) parts.push(`${number(counts.running)} running`)
  if (counts.again > 0) parts.push(`${number(counts.again)} rerunning`)
  return parts.join(', ')
}
