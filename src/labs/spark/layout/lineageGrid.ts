import { range, sum } from 'd3-array'
import { compareNumbers, distinctItems, includesKind, maxOverItems } from '../../../engine/text/collections.ts'
import type { RddColumnOrPlaceholder } from './visibleColumns.ts'

const MAX_LANES = 4
const NARROW_GAP = 16
/** The gap for arrows that change their row: those of a shuffle, and those between two lanes. */
const WIDE_GAP = 58
/** The gap before an open shuffle file, and the gap after it. */
export const OPEN_FILE_GAP = { before: 12, after: 28 }

/** A position in the figure. Strips are numbered from left to right, and lanes from top to bottom. */
interface GridCell {
  readonly strip: number
  readonly lane: number
}

/** Branches of the lineage that do not depend on each other are in separate lanes, so they do not look like a sequence. */
export interface LineageGrid {
  /** The position of each slot. */
  readonly cells: readonly GridCell[]
  /** The width of each strip, the minimum gap on its left, and the width of the open shuffle files on its right. */
  readonly strips: readonly { readonly width: number; readonly gap: number; readonly fileWidth: number }[]
  /** The number of partition rows in each lane. */
  readonly laneRows: readonly number[]
  /** The strip in which the lanes meet for good, or Infinity. From there on, the columns are centered between the lanes. */
  readonly mergeStrip: number
  readonly mergedRows: number
}

export const partitionCountOfSlot = ({ columns }: RddColumnOrPlaceholder): number =>
  maxOverItems(columns, ({ rdd }) => rdd.partitions)

export const widthOfLineageGrid = ({ strips }: LineageGrid): number =>
  sum(strips, ({ width, gap, fileWidth }) => gap + width + (fileWidth && fileWidth + OPEN_FILE_GAP.before))

/** Uses as many lanes as the height allows. With only one lane, the slots stay in their order. */
export function arrangeLineageGrid(
  slots: readonly RddColumnOrPlaceholder[],
  fitsHeight: (grid: LineageGrid) => boolean,
): LineageGrid {
  const slotOfRdd = new Map(slots.flatMap(({ columns }, index) => columns.map(({ rdd }) => [rdd.id, index] as const)))
  const parents = slots.map(({ columns }, index) =>
    distinctItems(
      columns.flatMap(({ dependencies }) => dependencies.map(({ parent }) => slotOfRdd.get(parent) as number)),
    ).filter((parent) => parent !== index),
  )
  for (let lanes = MAX_LANES; lanes > 1; lanes--) {
    const cells = placeInLanes(parents, lanes)
    if (cells.every(({ lane }) => lane === 0)) break
    const grid = measureGrid(slots, parents, cells)
    if (fitsHeight(grid)) return grid
  }
  return measureGrid(
    slots,
    parents,
    slots.map((_, strip) => ({ strip, lane: 0 })),
  )
}

/** Works backward from the last RDDs, and puts each slot directly before its first child if that cell is free. */
function placeInLanes(parents: readonly (readonly number[])[], laneCount: number): GridCell[] {
  const children = parents.map((): number[] => [])
  const depths: number[] = []
  for (const [index, own] of parents.entries()) {
    for (const parent of own) children[parent]?.push(index)
    depths.push(maxOverItems(own, (parent) => (depths[parent] as number) + 1, 0))
  }
  const cells: GridCell[] = []
  const stripsOfLane = range(laneCount).map((): number[] => [])
  const findLane = (strip: number, child: GridCell | undefined): number | undefined => {
    const free = range(laneCount).filter((lane) => !stripsOfLane[lane]?.includes(strip))
    // A new branch prefers a lane that is also free on its left, because its ancestors need that space.
    const isOpen = (lane: number) => stripsOfLane[lane]?.every((other) => other > strip)
    return free.find((lane) => lane === child?.lane) ?? free.find(isOpen) ?? free.at(-1)
  }
  const place = (index: number): void => {
    const placed = (children[index] ?? []).map((child) => cells[child])
    if (cells[index] !== undefined || placed.includes(undefined)) return
    const [child] = (placed as GridCell[]).sort((a, b) => a.strip - b.strip || a.lane - b.lane)
    let strip = child ? child.strip - 1 : (depths[index] as number)
    while (findLane(strip, child) === undefined) strip += child ? -1 : 1
    const lane = findLane(strip, child) as number
    cells[index] = { strip, lane }
    stripsOfLane[lane]?.push(strip)
    parents[index]?.forEach(place)
  }
  for (const index of parents.keys()) place(index)
  const ranksOf = (field: keyof GridCell) => distinctItems(cells.map((cell) => cell[field])).sort(compareNumbers)
  const [strips, lanes] = [ranksOf('strip'), ranksOf('lane')]
  return cells.map(({ strip, lane }) => ({ strip: strips.indexOf(strip), lane: lanes.indexOf(lane) }))
}

function measureGrid(
  slots: readonly RddColumnOrPlaceholder[],
  parents: readonly (readonly number[])[],
  cells: readonly GridCell[],
): LineageGrid {
  const placed = slots.map((slot, index) => {
    const cell = cells[index] as GridCell
    const sources = (parents[index] ?? []).map((parent) => cells[parent] as GridCell)
    return { ...slot, ...cell, sources, changesLane: sources.some(({ lane }) => lane !== cell.lane) }
  })
  const indexesOf = (field: keyof GridCell) => range(maxOverItems(cells, (cell) => cell[field] + 1))
  const strips = indexesOf('strip').map((strip) => {
    const own = placed.filter((slot) => slot.strip === strip)
    const isWide = own.some(
      ({ columns, changesLane }) => changesLane || includesKind(columns[0]?.dependencies ?? [], 'shuffle'),
    )
    const followsFile = placed.some((slot) => slot.strip === strip - 1 && slot.fileWidth)
    return {
      width: maxOverItems(own, ({ width }) => width),
      fileWidth: maxOverItems(own, ({ fileWidth = 0 }) => fileWidth),
      gap: strip === 0 ? 0 : followsFile ? OPEN_FILE_GAP.after : isWide ? WIDE_GAP : NARROW_GAP,
    }
  })
  // No arrow may pass a centered column from a lane, because it would run through the column's boxes.
  const merge = placed.find(
    (first) =>
      first.changesLane &&
      placed.every(
        (slot) =>
          slot === first ||
          slot.strip < first.strip ||
          (slot.strip > first.strip &&
            slot.lane === first.lane &&
            slot.sources.every(({ strip }) => strip >= first.strip)),
      ) &&
      placed.some(({ strip, lane }) => strip < first.strip && lane === first.lane),
  )
  const mergeStrip = merge?.strip ?? Number.POSITIVE_INFINITY
  const rowsWhere = (isWanted: (cell: GridCell) => boolean) =>
    maxOverItems(
      placed.filter((slot) => !slot.isFold && isWanted(slot)),
      partitionCountOfSlot,
      1,
    )
  return {
    cells,
    strips,
    laneRows: indexesOf('lane').map((index) => rowsWhere(({ strip, lane }) => lane === index && strip < mergeStrip)),
    mergeStrip,
    mergedRows: rowsWhere(({ strip }) => strip >= mergeStrip),
  }
}
