import { max, range, sum } from 'd3-array'
import { findById, findByName, namesOfItems } from '../../../engine/text/collections.ts'
import { columnOfRect } from '../../../scene/graphics/evenDivision.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { listFileStrips } from '../model/fileStrips.ts'
import type { HdfsBlockViewModel, HdfsViewModel } from '../model/hdfsViewModel.ts'
import type { ReservedBlockPositions } from '../model/reservedSlots.ts'
import { bodyOfHdfsCard, type HdfsLayout, TABLE_FOOTER_HEIGHT } from './hdfsLayout.ts'

export type MetadataColumn = 'file' | 'block' | 'locations' | 'count' | 'queue'

interface MetadataRowShape extends PixelRect {
  /** Undefined while the row's block does not exist. */
  readonly block: HdfsBlockViewModel | undefined
  /** The file of the row's block, if a user is writing that file and still needs blocks for it. */
  readonly unfinishedFile: string | undefined
}

/** The namenode's table, with one row for each block. */
export interface MetadataTableLayout {
  /** The offset and the width of each column that fits. */
  readonly columns: ReadonlyMap<MetadataColumn, { readonly offset: number; readonly width: number }>
  /** The width of one datanode's name in the column of locations. */
  readonly locationWidth: number
  readonly locationGap: number
  readonly fontSize: number
  /** The row of headings above each part of the table. Empty if the headings do not fit. */
  readonly headings: readonly PixelRect[]
  readonly rows: readonly MetadataRowShape[]
  /** The space below each part of the table that says where its columns are stored. Empty unless requested. */
  readonly footers: readonly PixelRect[]
  /** The number of blocks that do not fit. */
  readonly hiddenCount: number
}

const ROW_HEIGHT = { min: 19, max: 40 } as const
const HEADING_HEIGHT = 20
const MIN_ROWS = 3
/** If the table is too narrow, it leaves out its columns in this order. */
const OPTIONAL_COLUMNS = ['queue', 'file', 'count'] as const

/**
 * Lays out the table. With many blocks, it continues in a second part on the right. With even more, it shows only the
 * page of rows that contains `current`.
 */
export function layOutMetadataTable(
  layout: HdfsLayout,
  viewModel: HdfsViewModel,
  reserved: ReservedBlockPositions,
  current: string | undefined,
  hasFooter = false,
): MetadataTableLayout {
  const { blocks, datanodes, targetReplicas } = viewModel
  const unfinishedFiles = listFileStrips(viewModel).filter(({ pieces }) => pieces.some(({ block }) => !block))
  const body = bodyOfHdfsCard(layout.namenode, layout)
  const area = { ...body, height: body.height - (hasFooter ? TABLE_FOOTER_HEIGHT : 0) }
  const rowCount = Math.max(MIN_ROWS, reserved.blocks.length)
  const maxRows = Math.max(1, Math.floor(area.height / ROW_HEIGHT.min))
  const isLarge = area.width > 480 && area.height >= HEADING_HEIGHT + 28 * rowCount
  const [fontSize, gap] = isLarge ? [15, 10] : [13, 4]
  const widest = (texts: readonly string[]) => gap + (max(texts, (text) => estimateTextWidth(text, fontSize)) ?? 0)
  const padding = area.width < 260 ? 1 : 5
  const locationWidth = widest(namesOfItems(datanodes)) + padding
  const locationCount = Math.max(targetReplicas, reserved.maxLocationsPerBlock)
  const widths = new Map<MetadataColumn, number>([
    ['file', clamp(widest(reserved.files), 40, 120) + 4],
    ['block', widest(['blk_1', reserved.blocks.at(-1) ?? '']) + 2 * padding],
    ['locations', locationCount * locationWidth + 4],
    ['count', widest([area.width > 300 ? 'Replicas' : '3 of 3'])],
    ['queue', 2 * locationWidth + 2 * fontSize],
  ])
  if (!reserved.hasQueue) widths.delete('queue')
  const widthWithout = (...omitted: MetadataColumn[]) => sum(widths, ([name, px]) => (omitted.includes(name) ? 0 : px))
  const parts = rowCount > maxRows && 2 * widthWithout('queue', 'count') + 12 <= area.width ? 2 : 1
  const partAt = (i: number) => columnOfRect(area, parts, 12, i)
  // If the locations cannot fit even alone, the other columns must not give way to them.
  if (widthWithout('queue', 'file', 'count') > area.width) widths.delete('locations')
  for (const name of parts === 2 ? (['queue', 'count'] as const) : OPTIONAL_COLUMNS)
    if (widthWithout() > partAt(0).width) widths.delete(name)
  const spare = Math.max(0, partAt(0).width - widthWithout()) / widths.size
  const columns = new Map(
    [...widths].map(([name, width], i, all) => [
      name,
      { offset: sum(all.slice(0, i), ([, px]) => px + spare), width: width + spare },
    ]),
  )
  const rowsPerPart = Math.min(maxRows, Math.ceil(rowCount / parts))
  const top = area.height >= HEADING_HEIGHT + rowsPerPart * (ROW_HEIGHT.min + 3) ? HEADING_HEIGHT : 0
  const height = Math.min(ROW_HEIGHT.max, (area.height - top) / rowsPerPart)
  const pageSize = rowsPerPart * parts
  const position = Math.max(0, reserved.blocks.indexOf(current ?? blocks[0]?.id ?? ''))
  const first = position - (position % pageSize)
  // The last page keeps earlier blocks in its spare rows, because a nearly empty table would suggest that they are gone.
  const idAt = (row: number) => reserved.blocks[first + row] ?? reserved.blocks[first + row - pageSize]
  const rows = range(pageSize).map((i) => ({
    ...partAt(Math.floor(i / rowsPerPart)),
    y: area.y + top + (i % rowsPerPart) * height,
    height,
    block: findById(blocks, idAt(i)),
    unfinishedFile: findByName(unfinishedFiles, reserved.fileOfBlock.get(idAt(i)))?.name,
  }))
  return {
    columns,
    locationWidth: locationWidth - 2,
    locationGap: 2 + Math.min(6, spare / locationCount),
    fontSize,
    headings: top === 0 ? [] : range(parts).map((i) => ({ ...partAt(i), height: top - 5 })),
    rows,
    footers: range(hasFooter ? parts : 0).map((i) => ({
      ...partAt(i),
      y: area.y + top + rowsPerPart * height + 2,
      height: TABLE_FOOTER_HEIGHT - 1,
    })),
    hiddenCount: blocks.length - rows.filter(({ block }) => block).length,
  }
}
