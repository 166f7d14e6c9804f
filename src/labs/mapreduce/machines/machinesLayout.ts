import { sum } from 'd3-array'
import { CARD_DENSITIES, type CardDensity, layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import {
  type BezierCurve,
  clamp,
  type PixelRect,
  type Point,
  padRect,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import type { DiskFile, FileRead, Machine, PlacedTask } from './machinesModel.ts'

export interface MachineCard {
  readonly machine: Machine
  readonly box: PixelRect
  readonly density: CardDensity
  /** In a row, the worker's name is here, beside its tasks. */
  readonly nameBox?: PixelRect
  readonly slotArea: PixelRect
  readonly disk: PixelRect
  readonly tasks: readonly { readonly task: PlacedTask; readonly box: PixelRect }[]
  readonly files: readonly { readonly file: DiskFile; readonly box: PixelRect }[]
}

/** One way to arrange the workers: side by side, or in rows on a phone. */
export interface MachineArrangement {
  readonly cards: readonly MachineCard[]
  routeRead(read: FileRead, file: PixelRect, slot: PixelRect, lane: number): Point[]
  routeTask(from: Point, slot: PixelRect): MessageTravelPath
}

const MAX_CARDS = 12
const MIN_CARD_WIDTH = 92
const MIN_ROW_HEIGHT = 40
const MIN_FILE = { width: 26, height: 22 }
const GAP = 6
/** The space in which a remote read passes the files of a disk. */
const GUTTER = 22
const LANES_HEIGHT = 24

const bottomOf = ({ y, height }: PixelRect): number => y + height
const rightOf = ({ x, width }: PixelRect): number => x + width

/** Divides a disk among its files. Returns undefined if they do not fit. */
function placeFiles(files: readonly DiskFile[], disk: PixelRect, weightOf: (file: DiskFile) => number = () => 1) {
  const columns = Math.min(files.length, Math.floor((disk.width + GAP) / (MIN_FILE.width + GAP)))
  const rows = Math.ceil(files.length / Math.max(1, columns))
  if (rows * (MIN_FILE.height + GAP) > disk.height + GAP) return undefined
  if (rows > 1)
    return files.map((file, i) => ({
      file,
      box: columnOfRect(rowOfRect(disk, rows, GAP, Math.floor(i / columns)), columns, GAP, i % columns),
    }))
  const spare = (disk.width + GAP - files.length * (MIN_FILE.width + GAP)) / sum(files, weightOf)
  const widthOf = (file: DiskFile) => Math.min(150, MIN_FILE.width + spare * weightOf(file))
  return files.map((file, i) => ({
    file,
    box: { ...disk, x: disk.x + sum(files.slice(0, i), (other) => widthOf(other) + GAP), width: widthOf(file) },
  }))
}

function createCard(
  machine: Machine,
  parts: Omit<MachineCard, 'machine' | 'tasks' | 'files'>,
  files?: MachineCard['files'],
) {
  const tasks = machine.tasks.map((task, i) => ({
    task,
    box: columnOfRect(parts.slotArea, machine.tasks.length, 4, i),
  }))
  return files && tasks.every(({ box }) => box.width >= MIN_FILE.width) ? { machine, ...parts, tasks, files } : []
}

const curveDownward = (from: Point, to: Point): BezierCurve => {
  const y = (from.y + to.y) / 2
  return { from, control: { x: from.x, y }, control2: { x: to.x, y }, to }
}

/** Places the workers side by side at the bottom of `area`. Returns undefined if they or their files do not fit. */
export function arrangeMachinesInColumns(
  machines: readonly Machine[],
  reads: readonly FileRead[],
  area: PixelRect,
): MachineArrangement | undefined {
  const height = clamp(0.58 * area.height, 140, 270)
  const band = { ...area, y: bottomOf(area) - LANES_HEIGHT - height, height }
  const gap = machines.length > 4 ? 10 : 18
  if (machines.length > MAX_CARDS || (band.width + gap) / machines.length - gap < MIN_CARD_WIDTH) return undefined
  const cards = machines.flatMap((machine, i) => {
    const column = columnOfRect(band, machines.length, gap, i)
    const width = Math.min(420, column.width)
    const box = { ...column, x: column.x + (column.width - width) / 2, width }
    const { density, bodyBox: inner } = layOutCard(box, {
      title: '',
      density: CARD_DENSITIES[machines.length > 4 ? 1 : 0],
    })
    const slotArea = { ...inner, y: inner.y + 5, height: height < 200 ? 40 : 50 }
    const top = bottomOf(slotArea) + (height < 200 ? 22 : 38)
    const gutter = reads.some(({ task, source }) => task.worker === machine.name && source !== machine.name)
      ? GUTTER
      : 0
    const disk = { x: inner.x + gutter, y: top, width: inner.width - gutter, height: bottomOf(inner) - top }
    return createCard(machine, { box, density, slotArea, disk }, placeFiles(machine.files, disk))
  })
  if (cards.length < machines.length) return undefined
  return {
    cards,
    routeRead({ task, source }, file, slot, lane) {
      const y = bottomOf(slot) + 1
      if (source === task.worker) {
        const from = file.x + Math.min(20, file.width / 2)
        const x = clamp(from, slot.x + 12, rightOf(slot) - 12)
        return [{ x: from, y: file.y }, ...(x === from ? [] : [from, x].map((x) => ({ x, y: file.y - 7 }))), { x, y }]
      }
      const laneY = bottomOf(band) + 10 + 5 * (lane % 3)
      const { disk } = cards.find(({ machine }) => machine.name === task.worker) as MachineCard
      const [from, up] = [rectCenter(file).x, disk.x - GUTTER / 2]
      const x = Math.max(up, slot.x + GUTTER / 2)
      const turn = x === up ? [] : [up, x].map((x) => ({ x, y: y + 13 }))
      return [{ x: from, y: bottomOf(file) }, { x: from, y: laneY }, { x: up, y: laneY }, ...turn, { x, y }]
    },
    routeTask: (from, slot) => curveDownward(from, { x: rectCenter(slot).x, y: band.y - 1 }),
  }
}

/** Gives each worker a row: its name, its tasks and its disk. Returns undefined if they do not fit. */
export function arrangeMachinesInRows(
  machines: readonly Machine[],
  reads: readonly FileRead[],
  area: PixelRect,
): MachineArrangement | undefined {
  const rows = { ...area, x: area.x + 12, width: area.width - 12, height: Math.min(area.height, 96 * machines.length) }
  if ((rows.height + GAP) / machines.length - GAP < MIN_ROW_HEIGHT) return undefined
  const rank = (file: DiskFile) => Number(reads.some((read) => read.file === file)) + Number(isCurrent(file))
  const isCurrent = (file: DiskFile) => reads.some((read) => read.file === file && read.task.isCurrent)
  const cards = machines.flatMap((machine, i) => {
    const box = rowOfRect(rows, machines.length, GAP, i)
    const inner = padRect(box, -4)
    const nameBox = { ...inner, x: inner.x + 2, width: 30 }
    const slotArea = { ...inner, x: rightOf(nameBox) + 2, width: 0.38 * inner.width }
    const disk = { ...inner, x: rightOf(slotArea) + 26, width: rightOf(inner) - rightOf(slotArea) - 26 }
    // An arrow leaves its file to the left, and must not pass another file.
    const files = machine.files.toSorted((a, b) => rank(b) - rank(a))
    return createCard(
      machine,
      { box, density: CARD_DENSITIES[2], nameBox, slotArea, disk },
      placeFiles(files, disk, (file) => (isCurrent(file) ? 12 : 1)),
    )
  })
  if (cards.length < machines.length) return undefined
  return {
    cards,
    routeRead({ task, source }, file, slot) {
      const edge = rightOf(cards[0]?.slotArea ?? slot)
      const [from, to] = [rectCenter(file).y, rectCenter(slot).y]
      if (source === task.worker) return [file.x, edge + 1].map((x) => ({ x, y: from }))
      const [x, y] = [edge + 17, from + Math.sign(to - from) * (file.height / 4)]
      return [
        { x: file.x, y },
        { x, y },
        { x, y: to },
        { x: edge + 1, y: to },
      ]
    },
    routeTask(from, slot) {
      const [x, { y }] = [area.x + 2, rectCenter(slot)]
      return {
        corners: [
          { x, y: from.y },
          { x, y },
          { x: rows.x, y },
        ],
      }
    },
  }
}

/** Divides an area into a grid for `count` racks, with cells about twice as wide as high. */
export function arrangeRacks(count: number, area: PixelRect): (index: number) => PixelRect {
  const columns = clamp(Math.round(Math.sqrt((count * area.width) / (2 * area.height))), 1, count)
  const rows = Math.ceil(count / columns)
  return (index) => columnOfRect(rowOfRect(area, rows, GAP, Math.floor(index / columns)), columns, GAP, index % columns)
}
