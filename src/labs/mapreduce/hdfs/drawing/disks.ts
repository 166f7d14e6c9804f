import type { BlockId } from '../../../../protocols/mapreduce/hdfs/state.ts'
import { estimateTextWidth } from '../../../../scene/fitText.ts'
import type { PixelRect } from '../../../../scene/geometry.ts'
import type { DatanodePicture, DiskBlock } from '../picture/picture.ts'
import type { Seating } from '../picture/seating.ts'
import { type CardParts, cardParts, type Layers } from './cardParts.ts'
import type { CardPlace, HdfsLayout } from './layout.ts'

/** A block drawn on a disk. It has no label if it is too small for one. */
export interface SheetMark extends PixelRect, DiskBlock {
  readonly label: string | undefined
}

/** A datanode's card with the blocks on its disk. */
export interface DatanodeMark extends CardPlace, CardParts {
  readonly viewModel: DatanodePicture
  readonly blockShapes: readonly SheetMark[]
  /** The empty slots beside the blocks. They are drawn only if there are few enough to count. */
  readonly free: readonly PixelRect[]
  /** The number of blocks. Set only if there are too many to draw. */
  readonly count: number | undefined
}

/** The possible sizes of a block on a disk, largest first. */
const SHEETS = [
  { width: 74, height: 80, gap: 7, label: (block: BlockId) => block },
  { width: 50, height: 54, gap: 5, label: (block: BlockId) => block },
  { width: 46, height: 30, gap: 5, label: (block: BlockId) => block },
  { width: 26, height: 28, gap: 4, label: (block: BlockId) => block.replace(/^blk_/, '') },
  { width: 17, height: 24, gap: 3, label: (block: BlockId) => block.replace(/^blk_/, '') },
  { width: 15, height: 17, gap: 2, label: (block: BlockId) => block.replace(/^blk_/, '') },
  { width: 11, height: 12, gap: 3, label: () => undefined },
] as const

/**
 * A block size must fit at least this many blocks. Otherwise the size would change as soon as another block arrives.
 */
const FEWEST = 3

/** With more free slots than this, none are drawn, because their exact number no longer matters. */
const MOST_FREE = 24

/** Lays out all datanodes with one block size: the largest size at which the blocks of the fullest disk fit. */
export function placeDatanodes(
  { cards, zoom }: HdfsLayout,
  datanodes: readonly DatanodePicture[],
  layers: Layers,
  seating?: Seating,
): DatanodeMark[] {
  const placesOn = ({ blocks, freeBlocks }: DatanodePicture) =>
    blocks.length + (freeBlocks === undefined || freeBlocks > MOST_FREE ? 0 : freeBlocks)
  const seated = [...(seating?.disks.values() ?? [])].flatMap((seats) => [...seats])
  const most = Math.max(1, ...datanodes.map(placesOn), ...seated.map(([, seat]) => seat + 1))
  const [first] = cards
  if (first === undefined) return []
  const longest = datanodes.reduce((name, one) => (one.name.length > name.length ? one.name : name), '')
  const { disk, isTiny } = cardParts(first, longest, zoom, layers)
  const grids = SHEETS.map((sheet) => ({
    ...sheet,
    columns: Math.floor((disk.width + sheet.gap * zoom) / ((sheet.width + sheet.gap) * zoom)),
    rows: Math.floor((disk.height + sheet.gap * zoom) / ((sheet.height + sheet.gap) * zoom)),
  }))
  const ids = datanodes.flatMap(({ blocks }) => blocks.map(({ id }) => id)).concat(seated.map(([id]) => id))
  const grid = isTiny
    ? undefined
    : grids.find(
        ({ columns, rows, width, label }) =>
          columns * rows >= Math.max(most, FEWEST) &&
          ids.every((id) => estimateTextWidth(label(id) ?? '', 13) <= width),
      )
  return datanodes.map((picture, i): DatanodeMark => {
    const card = cards[i] as CardPlace
    const parts = cardParts(card, longest, zoom, layers)
    const { blocks } = picture
    const mark = { ...card, ...parts, viewModel: picture }
    if (grid === undefined) return { ...mark, blockShapes: [], free: [], count: blocks.length }
    const { columns, width, height, gap, label } = grid
    const lines = Math.ceil(most / columns)
    const top = parts.disk.y + (parts.disk.height - (lines * (height + gap) - gap) * zoom) / 2
    const placeOf = (k: number): PixelRect => ({
      x: parts.disk.x + (k % columns) * (width + gap) * zoom,
      y: top + Math.floor(k / columns) * (height + gap) * zoom,
      width: width * zoom,
      height: height * zoom,
    })
    const kept = blocks.flatMap(({ id }) => seating?.disks.get(picture.name)?.get(id) ?? [])
    const seats = new Set(kept).size === blocks.length ? kept : [...blocks.keys()]
    const empty = Array.from({ length: most }, (_, k) => k).filter((k) => !seats.includes(k))
    return {
      ...mark,
      blockShapes: blocks.map((block, k) => ({
        ...block,
        ...placeOf(seats[k] as number),
        label: label(block.id),
      })),
      free: empty.slice(0, Math.max(0, placesOn(picture) - blocks.length)).map(placeOf),
      count: undefined,
    }
  })
}
