import { withoutItem } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { HADOOP_FRAMEWORK_NAME } from '../../../protocols/stack/addresses.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { layOutCellTiles } from '../layout/tiles.ts'
import { attemptIdToTaskId } from '../model/machineContents.ts'
import type { StackMachineViewModel } from '../model/stackViewModel.ts'
import { roundedSumBy } from '../model/statusText.ts'
import type { StackScene } from '../scene.ts'
import { type StackTileProps, TaskOrBlockTile, type TaskOrBlockTileStyle } from './TaskOrBlockTile.tsx'

/** The props of the cell that shows one layer on one machine. */
export interface MachineCellProps extends StackScene {
  readonly machine: StackMachineViewModel
  readonly cell: PixelRect
}

type TileNoun = 'task' | 'block'

/** Lays out the tasks or the blocks of a machine. The cell has space for the largest number of them in the run. */
export const layOutTiles = ({ cell, extent, machine }: MachineCellProps, noun: TileNoun): PixelRect[] =>
  noun === 'task'
    ? layOutCellTiles(cell, Math.max(extent.tasks, machine.tasks.length), 1.7)
    : layOutCellTiles(cell, Math.max(extent.blocks, machine.blocks.length + machine.incomingBlocks.length), 1)

const isCurrentTask = ({ picture: { currentTask }, machine }: MachineCellProps, task: string) =>
  currentTask?.machine === machine.name && currentTask.task === task

interface CellTilesProps extends MachineCellProps {
  noun: TileNoun
  tiles: readonly Omit<StackTileProps, 'box'>[]
}

/** Draws a tile for each item. If the cell is too small for their labels, one tile counts the items instead. */
function CellTiles({ noun, tiles, ...props }: CellTilesProps) {
  const rects = layOutTiles(props, noun)
  const notable = tiles.find(({ tone }) => tone !== 'plain' && tone !== 'done') ?? tiles[0]
  const shown =
    notable && rects[0] === props.cell
      ? [{ ...notable, wordings: [formatCount(tiles.length, noun), `×${tiles.length}`] }]
      : tiles
  return shown.map((tile, i) => <TaskOrBlockTile key={i} box={rects[i] as PixelRect} {...tile} />)
}

export function MapReduceTasksCell(props: MachineCellProps) {
  const tiles = props.machine.tasks.map(({ task, is }) => ({
    round: 12,
    tone: isCurrentTask(props, task) && (is === 'running' || is === 'done') ? ('new' as const) : is,
    wordings: [task + { done: ' ✓', again: ' rerun', running: '', lost: '' }[is], task],
  }))
  return <CellTiles {...props} noun="task" tiles={tiles} />
}

const BARS = [
  ['cpus', 'CPU'],
  ['mem_gb', 'GB'],
] as const

/** Draws a machine's CPU and memory as bars that fill from the bottom. A narrow cell shows only the CPU. */
export function MesosResourcesCell(props: MachineCellProps) {
  const { cell } = props
  const { isUp, mesosTasks, offered } = props.machine
  const bars = BARS.slice(0, cell.width < 66 ? 1 : 2)
  const width = (cell.width + 10) / bars.length - 10
  const height = cell.height - (cell.height > 52 ? 16 : 0)
  return bars.map(([kind, unit], i) => {
    const bar = { ...cell, x: cell.x + i * (width + 10), width, height }
    const all = props.picture.config.machines[kind]
    const part = (below: number, amount: number) => ({
      ...bar,
      y: bar.y + height * (1 - (below + amount) / all),
      height: (height * amount) / all,
    })
    const used = (count: number) => roundedSumBy(mesosTasks.slice(0, count), (one) => one[kind])
    const onOffer = Math.min(offered[kind], all - used(mesosTasks.length))
    return (
      <g key={kind}>
        <rect
          {...(isUp ? paintShape('faint') : { ...paintLine('failed'), fill: 'url(#hatch-fail)' })}
          {...bar}
          rx={3}
        />
        {isUp &&
          mesosTasks.map(({ framework, task, [kind]: amount }, k) => {
            const hadoopTask = framework === HADOOP_FRAMEWORK_NAME && attemptIdToTaskId(task)
            return (
              <TaskOrBlockTile
                key={`${framework} ${task}`}
                box={part(used(k), amount)}
                round={3}
                tone={hadoopTask ? (isCurrentTask(props, hadoopTask) ? 'lit' : 'running') : 'other'}
                wordings={[hadoopTask || truncateTextToWidth(framework, width - 2, 13)]}
              />
            )
          })}
        {isUp && onOffer > 0 && (
          <TaskOrBlockTile
            box={part(used(mesosTasks.length), onOffer)}
            round={3}
            tone="offered"
            wordings={[String(offered[kind])]}
          />
        )}
        {(height < cell.height || (isUp && mesosTasks.length === 0 && onOffer === 0 && height > 18)) && (
          <SmallFigureText
            x={rectCenter(bar).x}
            y={cell.y + cell.height - (height < cell.height ? 6.5 : 9.5)}
            anchor="middle"
            text={unit}
          />
        )}
      </g>
    )
  })
}

export function HdfsBlocksCell(props: MachineCellProps) {
  const { name, isUp, blocks, incomingBlocks, before, inherited } = props.machine
  const { currentTask } = props.picture
  const toneOf = (id: string): TaskOrBlockTileStyle => {
    if (!isUp) return 'lost'
    if (incomingBlocks.includes(id)) return 'due'
    if (!before.blocks.includes(id)) return 'new'
    if (id === currentTask?.block) return name === currentTask.machine ? 'read' : 'held'
    return inherited.blocks.includes(id) ? 'again' : 'plain'
  }
  const tiles = [...blocks, ...incomingBlocks].map((id) => ({ tone: toneOf(id), wordings: [id.replace('blk_', '')] }))
  return <CellTiles {...props} noun="block" tiles={tiles} />
}

/** Draws the word that the store is currently reading or writing, and lists the machine's other words above it. */
export function WordCountsCell({ cell, machine, picture: { request, machines } }: MachineCellProps) {
  const { name, isUp, words, before, inherited } = machine
  const word = [...words.keys()].find((item) => !before.words.has(item)) ?? request?.word
  if (word === undefined) return null
  const count = words.get(word)
  const height = Math.min(cell.height, cell.height > 50 ? 30 : 20)
  const box = { ...cell, y: cell.y + cell.height - height, height }
  const toneOf = (): TaskOrBlockTileStyle => {
    if (!isUp) return 'lost'
    if (count === undefined) return 'due'
    if (!before.words.has(word)) return 'new'
    if (request?.responders.includes(name)) return 'read'
    return inherited.words.includes(word) ? 'again' : 'held'
  }
  // A count that no running machine has will never arrive, unless it is being written.
  const canArrive = request?.answer === undefined || machines.some((other) => other.isUp && other.words.has(word))
  const others = withoutItem([...words.keys()], word)
  const lists = [3, 2, 1].map(
    (maxCount) => others.slice(0, maxCount).join(', ') + (others.length > maxCount ? ' …' : ''),
  )
  return (
    <>
      {(count !== undefined || (canArrive && request?.replicas.includes(name))) && (
        <TaskOrBlockTile
          box={box}
          round={5}
          tone={toneOf()}
          wordings={
            count === undefined
              ? [truncateTextToWidth(word, cell.width - 2, 13)]
              : [`${truncateTextToWidth(word, cell.width - estimateTextWidth(` ${count} `, 13), 13)} ${count}`, count]
          }
        />
      )}
      {cell.height >= 33 && (
        <SmallFigureText
          x={rectCenter(cell).x}
          y={box.y - (cell.height > 50 ? 13.5 : 8.5)}
          width={cell.width}
          anchor="middle"
          text={[...lists, '…']}
        />
      )}
    </>
  )
}
