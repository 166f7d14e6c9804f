import { max, range, sort } from 'd3-array'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import { CARD_DENSITIES, type CardDensity, layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { listFileStrips } from '../model/fileStrips.ts'
import {
  type DatanodeViewModel,
  type DiskBlockViewModel,
  type HdfsViewModel,
  shortenBlockId,
} from '../model/hdfsViewModel.ts'
import { MAX_ALIGNED_BLOCKS, type ReservedBlockPositions } from '../model/reservedSlots.ts'
import { BLOCK_LABEL_SIZE, chooseDiskGrid, createDensestDiskGrid, measureSlotWidth } from './diskGrid.ts'
import type { DatanodeCardPosition, HdfsLayout } from './hdfsLayout.ts'

/** The positions of the elements on a datanode's card. */
interface DatanodeCardLayout {
  readonly density: CardDensity
  readonly disk: PixelRect
  /** The two programs on a worker machine. The datanode's box surrounds the disk. */
  readonly daemons: { readonly tasktracker: PixelRect; readonly datanode: PixelRect } | undefined
}

export const DAEMON_LABEL_HEIGHT = 21

/** The title's line is high enough to keep the name clear of the first block. */
const WIDE_DENSITY: CardDensity = { ...CARD_DENSITIES[1], lineHeight: 24 }
/** On a phone, a datanode is barely wider than the label of a block. */
const TIGHT_DENSITY: CardDensity = { ...CARD_DENSITIES[2], padding: 3, lineHeight: 18 }

/** Positions the name above the disk, and the daemons between them if they are wanted and fit. */
function layOutDatanodeCard(card: PixelRect, showsDaemons: boolean): DatanodeCardLayout {
  const density = card.width > 100 && card.height > 90 ? WIDE_DENSITY : TIGHT_DENSITY
  const inset = density.padding
  const { bodyBox } = layOutCard(card, { title: '', density })
  // The blocks are as far from the bottom of the card as from its sides.
  const body = { ...bodyBox, height: card.y + card.height - inset - bodyBox.y }
  if (!showsDaemons || body.height < 3 * DAEMON_LABEL_HEIGHT) return { density, disk: body, daemons: undefined }
  const tasktracker = { ...body, height: DAEMON_LABEL_HEIGHT + (body.height > 100 ? 4 : -2) }
  const below = tasktracker.height + inset / 2
  const datanode = { ...body, y: body.y + below, height: body.height - below }
  const disk = {
    x: body.x + inset / 2,
    y: datanode.y + DAEMON_LABEL_HEIGHT,
    width: body.width - inset,
    height: datanode.height - DAEMON_LABEL_HEIGHT - inset / 2,
  }
  return { density, disk, daemons: { tasktracker, datanode } }
}

/** A datanode's card with the blocks on its disk. */
export interface DatanodeShape extends DatanodeCardPosition, DatanodeCardLayout {
  readonly viewModel: DatanodeViewModel
  /** Each has space for its block's number. Undefined if the disk is too small to show any block. */
  readonly blockShapes: readonly (PixelRect & DiskBlockViewModel)[] | undefined
  /** The last slot of a crowded disk counts the blocks that have no slot. */
  readonly hidden?: { readonly box: PixelRect; readonly count: number } | undefined
  /** The empty slots. On a disk of known size, they are its free space. */
  readonly free: readonly PixelRect[]
}

/** A disk that holds more blocks than this is drawn without its free space. */
const MAX_DRAWN_CAPACITY = 30

/** Lays out all disks with one grid. If a disk has more blocks than slots, `shadedBlocks` are the first to get one. */
export function layOutDatanodes(
  { cards }: HdfsLayout,
  hdfs: HdfsViewModel,
  toggles: Readonly<Record<'disks' | 'daemons', boolean>>,
  { disks, appendedBlocks }: ReservedBlockPositions,
  shadedBlocks: ReadonlySet<BlockId> = new Set(),
): DatanodeShape[] {
  const { datanodes, blockBytes } = hdfs
  // A block that has not arrived yet gets its size from another replica, or else from its file.
  const pieces = listFileStrips(hdfs).flatMap((file) => file.pieces)
  const expectedBytes = new Map(pieces.map(({ block, bytes }) => [block?.id, bytes]))
  for (const { id, bytes } of datanodes.flatMap(({ blocks }) => blocks))
    if (bytes !== undefined) expectedBytes.set(id, bytes)
  const capacityOf = ({ disk }: DatanodeViewModel) =>
    toggles.disks && disk !== undefined && disk / blockBytes <= MAX_DRAWN_CAPACITY
      ? Math.floor(disk / blockBytes)
      : undefined
  const usedSlots = 1 + (max(disks.values(), (slots) => max(slots.values())) ?? 0)
  const capacity = max(datanodes, capacityOf)
  const slotCount = Math.max(appendedBlocks.size > 0 || capacity ? 2 : 3, usedSlots, capacity ?? 0)
  const area = cards[0] && layOutDatanodeCard(cards[0], toggles.daemons).disk
  if (area === undefined) return []
  const digits = max(disks.values(), (slots) => max(slots.keys(), (id) => shortenBlockId(id).length)) ?? 1
  const numberWidth = measureSlotWidth('0'.repeat(digits))
  // Appended records need wide blocks, and a few blocks form a stack, in which the replicas line up across the racks.
  const prefersSquares = appendedBlocks.size === 0 && slotCount > MAX_ALIGNED_BLOCKS
  // The free space gives way to the numbers of the blocks.
  const fullGrid = chooseDiskGrid(area, slotCount, numberWidth, prefersSquares)
  const fixedGrid = fullGrid ?? chooseDiskGrid(area, usedSlots, numberWidth, prefersSquares)
  const grid = fixedGrid ?? createDensestDiskGrid(area, Math.max(numberWidth, measureSlotWidth(`+${usedSlots}`)))
  return datanodes.map((viewModel, i): DatanodeShape => {
    const card = cards[i] as DatanodeCardPosition
    const shape = { ...card, ...layOutDatanodeCard(card, toggles.daemons), viewModel }
    if (grid === undefined) return { ...shape, blockShapes: undefined, free: [] }
    const { columns, rows, gap, width, height } = grid
    const boxAt = (slot: number): PixelRect => ({
      x: shape.disk.x + (slot % columns) * (width + gap),
      y: shape.disk.y + Math.floor(slot / columns) * (height + gap),
      width,
      height,
    })
    // A short block is drawn to scale. It loses width while its label fits, and then height.
    const sizeOf = ({ id, bytes = expectedBytes.get(id) ?? blockBytes }: DiskBlockViewModel) => {
      const scaled = appendedBlocks.has(id) ? width : (width * bytes) / blockBytes
      const drawn = clamp(scaled, Math.min(width, Math.max(BLOCK_LABEL_SIZE.width + 4, numberWidth)), width)
      const minHeight = Math.min(height, BLOCK_LABEL_SIZE.height)
      return { width: drawn, height: clamp((height * scaled) / drawn, minHeight, height) }
    }
    const shown = chooseShownBlocks(viewModel.blocks, columns * rows, shadedBlocks)
    const hiddenCount = viewModel.blocks.length - shown.length
    const slots = shown.map(({ id }, k) => (fixedGrid && disks.get(viewModel.name)?.get(id)) ?? k)
    const drawnSlots = fullGrid ? (capacityOf(viewModel) ?? (slotCount > MAX_DRAWN_CAPACITY ? 0 : slotCount)) : 0
    return {
      ...shape,
      blockShapes: shown.map((block, k) => ({ ...block, ...boxAt(slots[k] as number), ...sizeOf(block) })),
      hidden: hiddenCount > 0 ? { box: boxAt(shown.length), count: hiddenCount } : undefined,
      free: range(drawnSlots).flatMap((slot) => (slots.includes(slot) ? [] : boxAt(slot))),
    }
  })
}

/** Returns the blocks that get a slot, in their order on the disk. A crowded disk keeps one slot for a count. */
function chooseShownBlocks(
  blocks: readonly DiskBlockViewModel[],
  slotCount: number,
  shadedBlocks: ReadonlySet<BlockId>,
): readonly DiskBlockViewModel[] {
  if (blocks.length <= slotCount) return blocks
  const shown = new Set(sort(blocks, ({ id }) => Number(!shadedBlocks.has(id))).slice(0, slotCount - 1))
  return blocks.filter((block) => shown.has(block))
}
