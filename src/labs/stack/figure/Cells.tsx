import { HADOOP_FRAMEWORK } from '../../../protocols/stack/names.ts'
import { estimateTextWidth, fitText } from '../../../scene/fitText.ts'
import { middleOf, type Rect } from '../drawing/plan.ts'
import { type Extent, tilesIn } from '../drawing/tiles.ts'
import { taskName } from '../picture/holdings.ts'
import type { Machine, Picture } from '../picture/picture.ts'
import { total } from '../picture/words.ts'
import styles from './figure.module.css'
import { Tile, type Tone } from './Tile.tsx'

export interface CellProps {
  readonly picture: Picture
  readonly machine: Machine
  readonly cell: Rect
  readonly extent: Extent
}

export const taskPlaces = ({ cell, extent, machine }: CellProps): Rect[] =>
  tilesIn(cell, Math.max(extent.tasks, machine.tasks.length), 1.7)
export const blockPlaces = ({ cell, extent, machine }: CellProps): Rect[] =>
  tilesIn(cell, Math.max(extent.blocks, machine.blocks.length + machine.incomingBlocks.length), 1)

const isLit = ({ picture: { currentTask }, machine }: CellProps, task: string) =>
  currentTask?.machine === machine.name && currentTask.task === task

export function Tasks(props: CellProps) {
  const places = taskPlaces(props)
  return props.machine.tasks.map(({ id, task, is }, i) => (
    <Tile
      key={id}
      box={places[i] as Rect}
      round={12}
      tone={isLit(props, task) && (is === 'running' || is === 'done') ? 'new' : is}
      wordings={[task + { done: ' ✓', again: ' rerun', running: '', lost: '' }[is], task]}
    />
  ))
}

const BARS = [
  ['cpus', 'CPU'],
  ['mem_gb', 'GB'],
] as const

/** Draws a machine's CPU and memory as bars that fill from the bottom. A narrow cell shows only the CPU. */
export function Rooms(props: CellProps) {
  const {
    cell,
    machine: { isUp, mesosTasks, offered },
    picture: { config },
  } = props
  const bars = BARS.slice(0, cell.width < 66 ? 1 : 2)
  const width = (cell.width + 10) / bars.length - 10
  const height = cell.height - (cell.height > 52 ? 16 : 0)
  return bars.map(([kind, unit], i) => {
    const bar = { ...cell, x: cell.x + i * (width + 10), width, height }
    const all = config.machines[kind]
    const part = (below: number, amount: number) => ({
      ...bar,
      y: bar.y + height * (1 - (below + amount) / all),
      height: (height * amount) / all,
    })
    const used = (count: number) => total(mesosTasks.slice(0, count), (one) => one[kind])
    const onOffer = Math.min(offered[kind], all - used(mesosTasks.length))
    return (
      <g key={kind}>
        <rect className={isUp ? styles.bar : styles.lostBar} {...bar} rx={3} />
        {isUp &&
          mesosTasks.map(({ framework, task, [kind]: amount }, k) => (
            <Tile
              key={`${framework} ${task}`}
              box={part(used(k), amount)}
              round={3}
              tone={framework !== HADOOP_FRAMEWORK ? 'other' : isLit(props, taskName(task)) ? 'lit' : 'running'}
              wordings={[framework === HADOOP_FRAMEWORK ? taskName(task) : fitText(framework, width - 2, 13)]}
            />
          ))}
        {isUp && onOffer > 0 && (
          <Tile
            box={part(used(mesosTasks.length), onOffer)}
            round={3}
            tone="offered"
            wordings={[String(offered[kind])]}
          />
        )}
        {(height < cell.height || (isUp && mesosTasks.length === 0 && onOffer === 0 && height > 18)) && (
          <text x={middleOf(bar)} y={cell.y + cell.height - (height < cell.height ? 2 : 5)} textAnchor="middle">
            {unit}
          </text>
        )}
      </g>
    )
  })
}

export function Blocks(props: CellProps) {
  const {
    machine: { name, isUp, blocks, incomingBlocks, before, inherited },
    picture: { currentTask },
  } = props
  const places = blockPlaces(props)
  const toneOf = (id: string): Tone => {
    if (!isUp) return 'lost'
    if (incomingBlocks.includes(id)) return 'due'
    if (!before.blocks.includes(id)) return 'new'
    if (id === currentTask?.block) return name === currentTask.machine ? 'read' : 'held'
    return inherited.blocks.includes(id) ? 'again' : 'plain'
  }
  return [...blocks, ...incomingBlocks].map((id, i) => (
    <Tile key={id} box={places[i] as Rect} tone={toneOf(id)} wordings={[id.replace('blk_', '')]} />
  ))
}

/** Draws the word that the store is currently reading or writing, and lists the machine's other words above it. */
export function Words({ cell, machine: { name, isUp, words, before, inherited }, picture: { request } }: CellProps) {
  const word = [...words.keys()].find((one) => !before.words.has(one)) ?? request?.word
  if (word === undefined) return null
  const count = words.get(word)
  const height = Math.min(cell.height, cell.height > 50 ? 30 : 20)
  const box = { ...cell, y: cell.y + cell.height - height, height }
  const toneOf = (): Tone => {
    if (!isUp) return 'lost'
    if (count === undefined) return 'due'
    if (!before.words.has(word)) return 'new'
    if (request?.responders.includes(name)) return 'read'
    return inherited.words.includes(word) ? 'again' : 'held'
  }
  const others = [...words.keys()].filter((one) => one !== word)
  const lists = [3, 2, 1, 0].map((most) =>
    most === 0 ? '…' : others.slice(0, most).join(', ') + (others.length > most ? ' …' : ''),
  )
  return (
    <>
      {(count !== undefined || request?.replicas.includes(name)) && (
        <Tile
          box={box}
          round={5}
          tone={toneOf()}
          wordings={
            count === undefined
              ? [fitText(word, cell.width - 2, 13)]
              : [
                  `${word} ${count}`,
                  `${fitText(word, cell.width - estimateTextWidth(` ${count} `, 13), 13)} ${count}`,
                  count,
                ]
          }
        />
      )}
      {cell.height >= 33 && (
        <text x={middleOf(cell)} y={box.y - (cell.height > 50 ? 9 : 4)} textAnchor="middle">
          {lists.find((one) => estimateTextWidth(one, 13) <= cell.width)}
        </text>
      )}
    </>
  )
}
