import { range, sum } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { SparkStage } from '../../../protocols/spark/state.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import type { LineageColumn } from '../model/lineageColumns.ts'
import type { LineageModel, LineageOfWholeRun } from '../model/lineageModel.ts'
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
const CLUSTER_HEIGHT = 44
/** The height of the line above a partition's box that names its executor. */
const NOTE_HEIGHT = 16
/** The space below a box for arrows that pass it. */
const BYPASS_HEIGHT = 7
const MIN_BOX_HEIGHT = 19
const MAX_BOX_HEIGHT = 96
/** To fill the width, the gaps and then the columns grow by at most these factors. */
const MAX_GAP_STRETCH = 3
const MAX_COLUMN_STRETCH = 1.5

export interface PositionedRddColumnOrPlaceholder extends RddColumnOrPlaceholder {
  readonly x: number
  /** The width of the column's shuffle files, if there is space to show their records. */
  readonly fileWidth: number | undefined
  /**
   * The boxes of the visible partitions. A fold (a placeholder for hidden columns) has one invisible box in each row,
   * where arrows end.
   */
  readonly boxes: readonly (PixelRect & { readonly partition: number })[]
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
  const choose = (gutter: number) =>
    chooseVisibleLineageColumns(outline, model, { width: width - gutter, focusRdd, showsEveryRdd })
  // The row labels shrink from "Partition 0" to "0" if all columns then fit.
  const hasFold = (gutter: number) => choose(gutter).some(({ isFold }) => isFold)
  const gutter = width < 640 || (hasFold(74) && !hasFold(20)) ? 20 : 74
  const chosen = choose(gutter)

  const partitionsOf = ({ columns }: RddColumnOrPlaceholder) => Math.max(...columns.map(({ rdd }) => rdd.partitions))
  const rowCount = Math.max(1, ...chosen.filter(({ isFold }) => !isFold).map(partitionsOf))
  const available = height - HEADER_HEIGHT - FOOTER_HEIGHT - CLUSTER_HEIGHT
  const hasNotes = available / rowCount >= NOTE_HEIGHT + MIN_BOX_HEIGHT + BYPASS_HEIGHT
  const rowsPerPage = clamp(Math.floor(available / (MIN_BOX_HEIGHT + BYPASS_HEIGHT)), 1, rowCount)
  const focusedRow = focusRdd === model.focus.rdd ? model.focus.partition : 0
  const firstRow = Math.min(focusedRow - (focusedRow % rowsPerPage), rowCount - rowsPerPage)
  const noteHeight = hasNotes ? NOTE_HEIGHT : 0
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
  const gaps = sum(chosen, ({ gap }) => gap)
  const stretch = Math.min(
    MAX_GAP_STRETCH,
    1 + (widthForSlots - totalWidthOfLineageColumns(chosen)) / Math.max(1, gaps),
  )
  const columnStretch = Math.min(
    MAX_COLUMN_STRETCH,
    (widthForSlots - gaps * stretch) / (totalWidthOfLineageColumns(chosen) - gaps),
  )
  let right = gutter
  const slots = chosen.map((slot, index) => {
    const fileWidth = fileWidths[index]
    const gap = slot.gap * stretch
    const x = right + gap
    const slotWidth = slot.width * (slot.isFold ? 1 : columnStretch)
    right = x + slotWidth + extraWidthOfShuffleFile(fileWidth)
    const boxes = rows.filter(({ partition }) => partition < partitionsOf(slot))
    return {
      ...slot,
      gap,
      x,
      fileWidth,
      width: slotWidth,
      boxes: boxes.map((row) => ({ ...row, x, width: slotWidth })),
    }
  })
  return {
    width,
    slots,
    rows,
    rowCount,
    gutter,
    hasNotes,
    headers: placeHeaders(slots, model, width),
    top: HEADER_HEIGHT,
    bottom: HEADER_HEIGHT + rowsPerPage * pitch,
    cluster: { x: 0, y: height - CLUSTER_HEIGHT, width, height: CLUSTER_HEIGHT },
  }
}

function placeHeaders(
  slots: readonly PositionedRddColumnOrPlaceholder[],
  model: LineageModel,
  width: number,
): LineageLayout['headers'] {
  const stages = slots.map(({ isFold, columns }) =>
    isFold ? undefined : model.stageOfRdd.get(columns[0]?.rdd.id ?? -1),
  )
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
