import { range, sum } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { rddBlockId, type SparkStage } from '../../../protocols/spark/state.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import type { LineageColumn } from '../model/lineageColumns.ts'
import type { LineageModel, LineageOfWholeRun } from '../model/lineageModel.ts'
import type { LineageToggles } from '../model/lineageToggles.ts'
import { extraWidthOfShuffleFile, widthsOfExpandedShuffleFiles } from './shuffleFileWidths.ts'
import {
  chooseVisibleLineageColumns,
  type RddColumnOrPlaceholder,
  totalWidthOfLineageColumns,
} from './visibleColumns.ts'

/** The height of the three lines above the partitions: the stage header, the RDD's name and its operation. */
const HEADER_HEIGHT = 62
/** The height of the line below the partitions, for captions and results. */
const FOOTER_HEIGHT = 20
/** The height of the row with the driver, the executors and their messages. */
const CLUSTER_HEIGHT = { full: 116, compact: 68 }
/** A partition without records is drawn at most this high, so that it does not look like a large empty box. */
const EMPTY_BOX_HEIGHT = 32
/** The height of the line above a partition's box that names its executor. It grows with the row. */
const NOTE_HEIGHT = { min: 16, max: 24 }
/** The space below a box for arrows that pass it. */
const BYPASS_HEIGHT = 7
const MIN_BOX_HEIGHT = 19
const MAX_BOX_HEIGHT = 96
/** To fill the width, the gaps and then the columns grow by at most these factors. The gaps then take the rest. */
const MAX_GAP_STRETCH = 3
const MAX_COLUMN_STRETCH = 1.8

export interface PositionedRddColumnOrPlaceholder extends RddColumnOrPlaceholder {
  readonly x: number
  /** The RDD whose partitions the boxes show, or -1 for a fold. */
  readonly rddId: number
  /** The width of the column's shuffle files, if there is space to show their records. */
  readonly fileWidth: number | undefined
  /**
   * The boxes of the visible partitions. A fold (a placeholder for hidden columns) has one invisible box in each row,
   * where arrows end.
   */
  readonly boxes: readonly (PixelRect & { readonly partition: number; readonly rowBottom: number })[]
}

export interface LineageLayout {
  readonly width: number
  readonly slots: readonly PositionedRddColumnOrPlaceholder[]
  /** The visible rows. Row `p` holds partition `p` of each RDD. */
  readonly rows: readonly { readonly partition: number; readonly y: number; readonly height: number }[]
  /** The number of rows, including those that do not fit. */
  readonly rowCount: number
  /** The width of the row labels. */
  readonly gutter: number
  /** Whether there is space above each box to name its executor. */
  readonly hasNotes: boolean
  /** The distance from a note's baseline to its box. */
  readonly noteGap: number
  /** One header for each sequence of columns in the same stage. */
  readonly headers: readonly { stage: SparkStage; x: number; width: number; columns: readonly LineageColumn[] }[]
  /** The vertical extent of the rows. */
  readonly top: number
  readonly bottom: number
  readonly cluster: PixelRect
}

/** The props that the parts of the lineage graph share. */
export interface LineageDrawingProps {
  readonly model: LineageModel
  readonly layout: LineageLayout
  /** The executor that the user has selected. */
  readonly chosen?: Address | undefined
  readonly toggles: LineageToggles
}

interface LineageLayoutOptions extends ElementSize {
  readonly showsEveryRdd?: boolean
  /** The RDD to keep in view instead of the model's focus. It is set after the user has clicked on hidden columns. */
  readonly focusRdd?: number | undefined
}

export function layOutLineage(
  outline: LineageOfWholeRun,
  model: LineageModel,
  options: LineageLayoutOptions,
): LineageLayout {
  const { width, height, showsEveryRdd = false, focusRdd = model.focus.rdd } = options
  // If space is short, the row labels shrink from "Partition 0" to "0".
  const gutter = width < 1000 ? 20 : 76
  const chosen = chooseVisibleLineageColumns(outline, model, { width: width - gutter, focusRdd, showsEveryRdd })

  const partitionsOf = ({ columns }: RddColumnOrPlaceholder) => maxOverItems(columns, ({ rdd }) => rdd.partitions)
  const rowCount = maxOverItems(
    chosen.filter(({ isFold }) => !isFold),
    partitionsOf,
    1,
  )
  const clusterHeight = height >= 440 && width >= 560 ? CLUSTER_HEIGHT.full : CLUSTER_HEIGHT.compact
  const available = height - HEADER_HEIGHT - FOOTER_HEIGHT - clusterHeight
  const hasNotes = available / rowCount >= NOTE_HEIGHT.min + MIN_BOX_HEIGHT + BYPASS_HEIGHT
  const rowsPerPage = clamp(Math.floor(available / (MIN_BOX_HEIGHT + BYPASS_HEIGHT)), 1, rowCount)
  const focusedRow = focusRdd === model.focus.rdd ? model.focus.partition : 0
  const firstRow = Math.min(focusedRow - (focusedRow % rowsPerPage), rowCount - rowsPerPage)
  const noteHeight = hasNotes ? clamp((available / rowCount - 20) / 2.5, NOTE_HEIGHT.min, NOTE_HEIGHT.max) : 0
  const pitch = Math.min(available / rowsPerPage, noteHeight + MAX_BOX_HEIGHT + BYPASS_HEIGHT)
  const rows = range(rowsPerPage).map((index) => ({
    partition: firstRow + index,
    y: HEADER_HEIGHT + index * pitch + noteHeight,
    height: pitch - noteHeight - BYPASS_HEIGHT,
  }))

  const fileWidths = widthsOfExpandedShuffleFiles(chosen, outline, {
    width: width - gutter,
    boxHeight: rows[0]?.height ?? 0,
  })
  const widthForSlots = width - gutter - sum(fileWidths, extraWidthOfShuffleFile)
  const gaps = sumOfField(chosen, 'gap')
  const columnsWidth = totalWidthOfLineageColumns(chosen) - gaps

  const columnStretch = clamp(
    (widthForSlots - gaps * MAX_GAP_STRETCH) / columnsWidth,
    Math.min(1, widthForSlots / columnsWidth),
    MAX_COLUMN_STRETCH,
  )
  const stretch = (widthForSlots - columnsWidth * columnStretch) / Math.max(1, gaps)
  let right = gutter
  const slots = chosen.map((slot, index) => {
    const fileWidth = fileWidths[index]
    const gap = slot.gap * stretch
    const x = right + gap
    const slotWidth = slot.width * columnStretch
    right = x + slotWidth + extraWidthOfShuffleFile(fileWidth)
    const rddId = slot.isFold ? -1 : (slot.columns[0] as LineageColumn).rdd.id
    const boxes = rows
      .filter(({ partition }) => partition < partitionsOf(slot))
      .map(({ partition, y, height }) => {
        const hasRecords = model.partitions.get(rddBlockId(rddId, partition))?.records
        const inset = hasRecords ? 0 : Math.max(0, height - EMPTY_BOX_HEIGHT) / 2
        return { partition, x, y: y + inset, width: slotWidth, height: height - 2 * inset, rowBottom: y + height }
      })
    return {
      ...slot,
      gap,
      x,
      rddId,
      fileWidth,
      width: slotWidth,
      boxes,
    }
  })
  return {
    width,
    slots,
    rows,
    rowCount,
    gutter,
    hasNotes,
    noteGap: Math.max(4, noteHeight / 4),
    headers: placeHeaders(slots, model, width),
    top: HEADER_HEIGHT,
    bottom: HEADER_HEIGHT + rowsPerPage * pitch,
    cluster: { x: 0, y: height - clusterHeight, width, height: clusterHeight },
  }
}

function placeHeaders(
  slots: readonly PositionedRddColumnOrPlaceholder[],
  model: LineageModel,
  width: number,
): LineageLayout['headers'] {
  const stages = slots.map(({ rddId }) => model.stageOfRdd.get(rddId))
  return slots.flatMap(({ x }, start) => {
    const stage = stages[start]
    if (stage === undefined || stage === stages[start - 1]) return []
    let end = start
    while (stages[end] === stage) end++
    // A header extends into the next gap, up to the line that marks the shuffle.
    const next = slots[end]
    const right = next ? next.x - next.gap / 2 - 2 : width
    return { stage, x, width: right - x, columns: slots.slice(start, end).flatMap(({ columns }) => columns) }
  })
}
