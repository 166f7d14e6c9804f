import { greatest, range } from 'd3-array'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { DatanodeViewModel, DiskBlockViewModel } from '../model/hdfsViewModel.ts'
import { shortenBlockId } from '../model/hdfsViewModel.ts'
import type { ReservedBlockPositions } from '../model/reservedSlots.ts'
import { type DatanodeCardLayout, type HdfsViewToggles, layOutDatanodeCard } from './datanodeCard.ts'
import type { DatanodeCardPosition, HdfsLayout } from './hdfsLayout.ts'

/** A block drawn on a disk. It has no label if it is too small for one. */
interface DiskBlockShape extends PixelRect, DiskBlockViewModel {
  readonly label: string | undefined
}

/** A datanode's card with the blocks on its disk. */
export interface DatanodeShape extends DatanodeCardPosition, DatanodeCardLayout {
  readonly viewModel: DatanodeViewModel
  readonly blockShapes: readonly DiskBlockShape[]
  /** The empty slots beside the blocks. The list is empty if the disk has too much free space to draw. */
  readonly free: readonly PixelRect[]
  /** The number of blocks, shown instead of the blocks if there are too many to draw. Otherwise undefined. */
  readonly count: number | undefined
}

/** The possible sizes of a block on a disk, largest first. */
const BLOCK_SIZES = [
  { width: 74, height: 80, gap: 7, label: String },
  { width: 50, height: 54, gap: 5, label: String },
  { width: 46, height: 30, gap: 5, label: String },
  { width: 26, height: 28, gap: 4, label: shortenBlockId },
  { width: 17, height: 24, gap: 3, label: shortenBlockId },
  { width: 15, height: 17, gap: 2, label: shortenBlockId },
  { width: 11, height: 12, gap: 3, label: () => undefined },
]

/**
 * A block size is chosen only if at least this many blocks of that size fit on a disk. Otherwise, the drawing would
 * have to shrink as soon as another block arrives.
 */
const MIN_SLOTS = 3

/**
 * A disk's free space is drawn as one empty slot per block that would fit. If more than this many would fit, no empty
 * slots are drawn.
 */
const MAX_FREE_SLOTS = 24

/** Lays out all datanodes with one block size: the largest size at which the blocks of the fullest disk fit. */
export function layOutDatanodes(
  { cards, zoom }: HdfsLayout,
  datanodes: readonly DatanodeViewModel[],
  toggles: HdfsViewToggles,
  reserved?: ReservedBlockPositions,
): DatanodeShape[] {
  const slotsOn = ({ blocks, freeBlocks }: DatanodeViewModel) =>
    blocks.length + (freeBlocks === undefined || freeBlocks > MAX_FREE_SLOTS ? 0 : freeBlocks)
  const reservedSlots = [...(reserved?.disks.values() ?? [])].flatMap((slots) => [...slots])
  const slotCount = Math.max(1, ...datanodes.map(slotsOn), ...reservedSlots.map(([, slot]) => slot + 1))
  const [first] = cards
  if (first === undefined) return []
  const longest = greatest(datanodes, ({ name }) => name.length)?.name ?? ''
  const { disk, isTiny } = layOutDatanodeCard(first, longest, zoom, toggles)
  const grids = BLOCK_SIZES.map((sheet) => ({
    ...sheet,
    columns: Math.floor((disk.width + sheet.gap * zoom) / ((sheet.width + sheet.gap) * zoom)),
    rows: Math.floor((disk.height + sheet.gap * zoom) / ((sheet.height + sheet.gap) * zoom)),
  }))
  const ids = datanodes.flatMap(({ blocks }) => blocks.map(({ id }) => id)).concat(reservedSlots.map(([id]) => id))
  const grid = isTiny
    ? undefined
    : grids.find(
        ({ columns, rows, width, label }) =>
          columns * rows >= Math.max(slotCount, MIN_SLOTS) &&
          ids.every((id) => estimateTextWidth(label(id) ?? '', 13) <= width),
      )
  return datanodes.map((viewModel, i): DatanodeShape => {
    const card = cards[i] as DatanodeCardPosition
    const parts = layOutDatanodeCard(card, longest, zoom, toggles)
    const { blocks } = viewModel
    const shape = { ...card, ...parts, viewModel }
    if (grid === undefined) return { ...shape, blockShapes: [], free: [], count: blocks.length }
    const { columns, width, height, gap, label } = grid
    const lines = Math.ceil(slotCount / columns)
    const top = parts.disk.y + (parts.disk.height - (lines * (height + gap) - gap) * zoom) / 2
    const slotBox = (k: number): PixelRect => ({
      x: parts.disk.x + (k % columns) * (width + gap) * zoom,
      y: top + Math.floor(k / columns) * (height + gap) * zoom,
      width: width * zoom,
      height: height * zoom,
    })
    const kept = blocks.flatMap(({ id }) => reserved?.disks.get(viewModel.name)?.get(id) ?? [])
    const slots = new Set(kept).size === blocks.length ? kept : [...blocks.keys()]
    const empty = range(slotCount).filter((k) => !slots.includes(k))
    return {
      ...shape,
      blockShapes: blocks.map((block, k) => ({ ...block, ...slotBox(slots[k] as number), label: label(block.id) })),
      free: empty.slice(0, Math.max(0, slotsOn(viewModel) - blocks.length)).map(slotBox),
      count: undefined,
    }
  })
}
