import { greatest, max, range } from 'd3-array'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { CARD_DENSITIES, type CardDensity, layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { listFileStrips } from '../model/fileStrips.ts'
import type { DatanodeViewModel, DiskBlockViewModel, HdfsViewModel } from '../model/hdfsViewModel.ts'
import { MAX_ALIGNED_BLOCKS, type ReservedBlockPositions } from '../model/reservedSlots.ts'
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
  /** Undefined if there are too many blocks to draw. */
  readonly blockShapes: readonly (PixelRect & DiskBlockViewModel)[] | undefined
  /** The empty slots. On a disk of known size, they are its free space. */
  readonly free: readonly PixelRect[]
}

/** A disk that holds more blocks than this is drawn without its free space. */
const MAX_DRAWN_CAPACITY = 30
const MAX_BLOCK_HEIGHT = 66
const MIN_BLOCK_SIDE = 5
/** The grid is chosen so that the blocks come closest to a box for the label "blk_1". */
const LABEL_SIZE = { width: 35, height: 18 } as const

/** Lays out all disks with one grid, in which the blocks of the fullest disk fit. */
export function layOutDatanodes(
  { cards }: HdfsLayout,
  hdfs: HdfsViewModel,
  toggles: Readonly<Record<'disks' | 'daemons', boolean>>,
  { disks, appendedBlocks }: ReservedBlockPositions,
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
  const lastSlot = max(disks.values(), (slots) => max(slots.values())) ?? 0
  const capacity = max(datanodes, capacityOf)
  const slotCount = Math.max(appendedBlocks.size > 0 || capacity ? 2 : 3, lastSlot + 1, capacity ?? 0)
  const area = cards[0] && layOutDatanodeCard(cards[0], toggles.daemons).disk
  if (area === undefined) return []
  const grids = inclusiveIntegerRange(1, Math.min(slotCount, 24)).map((columns) => {
    const rows = Math.ceil(slotCount / columns)
    const gap = Math.min(5, area.height / rows / 7, area.width / columns / 12)
    const { width, height } = rowOfRect(columnOfRect(area, columns, gap, 0), rows, gap, 0)
    return { columns, rows, gap, width, height: Math.min(height, MAX_BLOCK_HEIGHT) }
  })
  // Among the grids that fit a label, a full grid of square blocks wins. Appended records need wide blocks instead, and
  // a few blocks form a stack, in which the replicas of a block line up across the racks.
  const grid = greatest(grids, ({ columns, rows, width, height }) => {
    const evenness =
      appendedBlocks.size > 0 || slotCount <= MAX_ALIGNED_BLOCKS
        ? 0
        : Math.min(width / height, height / width) - (columns * rows) / slotCount
    return Math.min(1, width / LABEL_SIZE.width, height / LABEL_SIZE.height) + evenness / 100
  })
  return datanodes.map((viewModel, i): DatanodeShape => {
    const card = cards[i] as DatanodeCardPosition
    const shape = { ...card, ...layOutDatanodeCard(card, toggles.daemons), viewModel }
    if (grid === undefined || Math.min(grid.width, grid.height) < MIN_BLOCK_SIDE)
      return { ...shape, blockShapes: undefined, free: [] }
    const { columns, gap, width, height } = grid
    const boxAt = (slot: number): PixelRect => ({
      x: shape.disk.x + (slot % columns) * (width + gap),
      y: shape.disk.y + Math.floor(slot / columns) * (height + gap),
      width,
      height,
    })
    // A short block is drawn to scale. It loses width while its label fits, and then height.
    const sizeOf = ({ id, bytes = expectedBytes.get(id) ?? blockBytes }: DiskBlockViewModel) => {
      const scaled = appendedBlocks.has(id) ? width : (width * bytes) / blockBytes
      const drawn = clamp(scaled, Math.min(width, LABEL_SIZE.width + 4), width)
      return { width: drawn, height: clamp((height * scaled) / drawn, Math.min(height, LABEL_SIZE.height), height) }
    }
    const slots = viewModel.blocks.map(({ id }, k) => disks.get(viewModel.name)?.get(id) ?? k)
    const taken = new Set(slots)
    return {
      ...shape,
      blockShapes: viewModel.blocks.map((block, k) => ({ ...block, ...boxAt(slots[k] as number), ...sizeOf(block) })),
      free: range(capacityOf(viewModel) ?? (slotCount > MAX_DRAWN_CAPACITY ? 0 : slotCount)).flatMap((slot) =>
        taken.has(slot) ? [] : boxAt(slot),
      ),
    }
  })
}
