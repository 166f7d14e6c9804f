import { sort, sum } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { rddBlockId } from '../../../protocols/spark/state.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { formatRddTitle, type LineageColumn } from '../model/lineageColumns.ts'
import type { LineageModel, LineageOfWholeRun } from '../model/lineageModel.ts'
import { arrangeLineageGrid, OPEN_FILE_GAP, partitionCountOfSlot, widthOfLineageGrid } from './lineageGrid.ts'
import { canShowAllLineageRows, foldEmptyLineageRows, type LineageLane, layOutLineageLanes } from './lineageLanes.ts'
import { chooseVisibleLineageColumns, RDD_CACHE_BADGE_WIDTH, type RddColumnOrPlaceholder } from './visibleColumns.ts'

/** The height of the line below the partitions, for captions and results. */
const FOOTER_HEIGHT = 20
/** The height of the cards of the driver and the executors. Only a full card lists its cache. */
const CARD_HEIGHT = { full: 46, compact: 26 }
/** The height above the cards, for their messages. */
const MESSAGES_HEIGHT = { full: 70, compact: 42, none: 8 }
/** The width that a box needs to name its executor beside its records. */
const EXECUTOR_TAG_WIDTH = 28
/** To fill the width, the columns take this share of the spare width, up to a limit. The gaps take the rest. */
const COLUMN_SHARE_OF_SPARE_WIDTH = 0.36
const MAX_COLUMN_STRETCH = 1.8
/** A lineage with more shuffles has no space for the records of their files. */
const MAX_OPEN_SHUFFLES = 3
/** The minimum width of a shuffle file that shows its records. It leaves space for the title "Shuffle files". */
const MIN_OPEN_FILE_WIDTH = 80
/** The height that a block needs for one line of text. */
const MIN_OPEN_BLOCK_PITCH = 16

export interface PositionedRddColumnOrPlaceholder extends RddColumnOrPlaceholder {
  readonly x: number
  /** The gap on the left. */
  readonly gap: number
  /** The slots of one strip are above each other. */
  readonly strip: number
  readonly lane: LineageLane
  /** The middle of the gap on the right, or the figure's right edge. */
  readonly right: number
  /** The RDD whose partitions the boxes show, or -1 for a fold. */
  readonly rddId: number
  /** The horizontal extent of the column's shuffle files, if they show their records. */
  readonly file: { readonly x: number; readonly width: number } | undefined
  /**
   * The boxes of the visible partitions. A fold (a placeholder for hidden columns) has one invisible box in each row,
   * where arrows end.
   */
  readonly boxes: readonly (PixelRect & { readonly partition: number })[]
}

export type LineageLayout = ReturnType<typeof placeColumns>

interface LineageLayoutOptions extends Size {
  readonly showsEveryRdd?: boolean
  /** The parts of the cluster to reserve space for. */
  readonly clusterParts?: 'messages' | 'nodes' | 'none'
  /** The RDD to keep in view instead of the model's focus. It is set after the user has clicked on hidden columns. */
  readonly focusRdd?: number | undefined
  /** The name of the RDD that the key step is about. It stays in view. */
  readonly subject?: string
}

/**
 * Reserves columns for the whole run, so that they hold still. But while the program is defining its RDDs, the later
 * RDDs are left out if they would hide a defined RDD or separate the newest RDD from its parents.
 */
export function layOutLineage(
  outline: LineageOfWholeRun,
  model: LineageModel,
  options: LineageLayoutOptions,
): LineageLayout {
  const whole = layOutWithShuffleFiles(outline, model, options)
  const { newestRdd = -1 } = model
  const slotOf = (id: number) => whole.slots.find(({ columns }) => columns.some(({ rdd }) => rdd.id === id))
  // In a loop, every iteration has an RDD of this name.
  const subject = outline.rdds.findLast((rdd) => rdd.name === options.subject && rdd.id <= model.focus.rdd)
  if (subject && newestRdd < 0 && options.focusRdd === undefined && slotOf(subject.id)?.isFold)
    return layOutWithShuffleFiles(outline, model, { ...options, focusRdd: subject.id })
  const newest = slotOf(newestRdd)
  const isCrowded =
    whole.slots.some(({ isFold, columns }) => isFold && columns.some(({ rdd }) => rdd.id <= newestRdd)) ||
    newest?.columns[0]?.dependencies.some(({ parent }) => slotOf(parent)?.strip !== newest.strip - 1)
  const hasOpenedLaterRdd = (options.focusRdd ?? 0) > newestRdd
  if (!isCrowded || hasOpenedLaterRdd) return whole
  const defined = { ...outline, rdds: outline.rdds.slice(0, newestRdd + 1), recordTexts: [] }
  return placeColumns(defined, model, options, new Map())
}

/** Returns the size that shuffle files need to show their records, by the id of the RDD that writes them. */
function measureOpenShuffleFiles({ shuffleBlockTexts }: LineageOfWholeRun): Map<number, Size> {
  const measure = (files: readonly (readonly string[])[]) => ({
    width: maxOverItems(files.flat(), (text) => estimateTextWidth(text, 13, 'code') + 14, MIN_OPEN_FILE_WIDTH),
    height: MIN_OPEN_BLOCK_PITCH * maxOverItems(files, ({ length }) => length),
  })
  if (shuffleBlockTexts.size > MAX_OPEN_SHUFFLES) return new Map()
  return new Map([...shuffleBlockTexts].map(([rdd, files]) => [rdd, measure(files)]))
}

/** Shows the records of the shuffle files if they fit. The files of a single shuffle may push other columns into a fold. */
function layOutWithShuffleFiles(
  outline: LineageOfWholeRun,
  model: LineageModel,
  options: LineageLayoutOptions,
): LineageLayout {
  const files = measureOpenShuffleFiles(outline)
  const open = placeColumns(outline, model, options, files)
  const fitsFile = ([rdd, { width, height }]: [number, Size]) =>
    open.slots.some(
      ({ rddId, file, boxes }) =>
        rddId === rdd && file && file.width >= width && sum(boxes, (box) => box.height) >= height * boxes.length,
    )
  const hidesTooMuch = files.size > 1 && open.slots.some(({ isFold }) => isFold)
  return [...files].every(fitsFile) && !hidesTooMuch ? open : placeColumns(outline, model, options, new Map())
}

function placeColumns(
  outline: LineageOfWholeRun,
  model: LineageModel,
  options: LineageLayoutOptions,
  openFiles: ReadonlyMap<number, Size>,
) {
  const { width, height, showsEveryRdd = false, focusRdd = model.focus.rdd, clusterParts = 'messages' } = options
  const clusterHeightOf = (size: keyof typeof CARD_HEIGHT) =>
    clusterParts === 'none' ? 0 : CARD_HEIGHT[size] + MESSAGES_HEIGHT[clusterParts === 'messages' ? size : 'none']
  // If space is short, the row labels shrink from "Partition 0" to "0".
  const gutter = width < 1000 ? 16 : 76
  const widthForGrid = width - gutter
  const compactHeight = height - FOOTER_HEIGHT - clusterHeightOf('compact')
  const rddOf = ({ isFold, columns }: RddColumnOrPlaceholder) => (isFold ? -1 : (columns[0] as LineageColumn).rdd.id)
  const withFile = (slot: RddColumnOrPlaceholder) => ({ ...slot, fileWidth: openFiles.get(rddOf(slot))?.width })
  const arrange = (slots: readonly RddColumnOrPlaceholder[]) =>
    arrangeLineageGrid(slots.map(withFile), (grid) => canShowAllLineageRows(grid, compactHeight))
  const fits = (slots: readonly RddColumnOrPlaceholder[]) => widthOfLineageGrid(arrange(slots)) <= widthForGrid
  const visible = chooseVisibleLineageColumns(outline, model, { width: widthForGrid, focusRdd, showsEveryRdd }, fits)
  const { laneRows } = arrange(visible)
  const isStacked = laneRows.length > 1
  const isRoomy = width >= 1000 && height >= 160 + 80 * sum(laneRows)
  // Columns trade spare width for height.
  const hasInlineOperations = (isStacked || isRoomy) && fits(visible.map((slot) => widenForInlineText(slot, true)))
  // A single shuffle is the subject of its figure, so its lines get the width that the columns do not need.
  const isAboutShuffle = !isStacked && openFiles.size === 1
  const chosen = hasInlineOperations ? visible.map((slot) => widenForInlineText(slot, !isAboutShuffle)) : visible
  const grid = arrange(chosen)

  // Only the full cards of the executors list their caches.
  const hasCaches = outline.rdds.some(({ isCached }) => isCached)
  const fullHeight = height - FOOTER_HEIGHT - clusterHeightOf('full')
  const isCompact = !hasCaches || height < 440 || width < 560 || (isStacked && !canShowAllLineageRows(grid, fullHeight))
  const cardSize = isCompact ? 'compact' : 'full'
  const clusterHeight = clusterHeightOf(cardSize)
  const { lanes, merged, ...heights } = layOutLineageLanes(grid, {
    height: isCompact ? compactHeight : fullHeight,
    focusedRow: focusRdd === model.focus.rdd ? model.focus.partition : 0,
    hasInlineOperations,
    prefersRecords: isStacked || openFiles.size > 0,
    hasWideBoxes: hasInlineOperations && openFiles.size === 1,
  })
  // The columns up to the first open shuffle files fold together. The later columns have other partitions.
  // Only a chain of RDDs can fold, because an arrow that passes a column needs level rows.
  const isChain = outline.rdds.every(
    ({ id, dependencies }) => id === 0 || (dependencies[0]?.parent === id - 1 && !dependencies[1]),
  )
  const lastFolding = isChain ? chosen.findIndex((slot) => openFiles.has(rddOf(slot))) : -1
  const writer = chosen[lastFolding]
  const folded =
    writer &&
    foldEmptyLineageRows(lanes[0] as LineageLane, (row) =>
      Boolean(model.partitions.get(rddBlockId(rddOf(writer), row))?.records),
    )

  const growing = sum(grid.strips, ({ width, fileWidth }) => width + fileWidth) || 1
  const spareWidth = widthForGrid - widthOfLineageGrid(grid)
  const forColumns = spareWidth * (spareWidth > 0 ? COLUMN_SHARE_OF_SPARE_WIDTH : 1)
  const columnStretch = Math.min(1 + forColumns / growing, MAX_COLUMN_STRETCH)
  // Gaps grow with the square of their width, because the arrows of a shuffle need the most space.
  const shuffleWeight = isStacked ? 2 : 1.3
  const weightOf = (gap: number, strip: number) => gap * (grid.strips[strip - 1]?.fileWidth ? shuffleWeight : 1)
  // The junctions of the merged pairs are in the gap before the files.
  const mergeWeight = OPEN_FILE_GAP.after * (isAboutShuffle ? 1.9 : 1)
  const weights =
    sum(grid.strips, ({ gap, fileWidth }, index) => weightOf(gap, index) ** 2 + (fileWidth && mergeWeight ** 2)) || 1
  const widen = (gap: number, weight = gap) =>
    gap + ((spareWidth - growing * (columnStretch - 1)) * weight ** 2) / weights
  let right = gutter
  const strips = grid.strips.map((strip, index) => {
    const gap = widen(strip.gap, weightOf(strip.gap, index))
    const width = strip.width * columnStretch
    const x = right + gap
    const file = {
      x: x + width + widen(OPEN_FILE_GAP.before, mergeWeight),
      width: strip.fileWidth * columnStretch,
    }
    right = file.width > 0 ? file.x + file.width : x + width
    return { x, gap, width, file }
  })
  const slots = grid.cells.map((cell, index): PositionedRddColumnOrPlaceholder => {
    const slot = chosen[index] as RddColumnOrPlaceholder
    const [strip, next] = [strips[cell.strip] as (typeof strips)[number], strips[cell.strip + 1]]
    const lane =
      folded && index <= lastFolding
        ? folded
        : cell.strip >= grid.mergeStrip
          ? merged
          : (lanes[cell.lane] as LineageLane)
    const rddId = rddOf(slot)
    const boxes = lane.rows
      .filter(({ partition }) => partition < partitionCountOfSlot(slot))
      .map((row) => ({ ...row, x: strip.x, width: strip.width }))
    return {
      ...slot,
      ...strip,
      strip: cell.strip,
      lane,
      right: next ? next.x - next.gap / 2 : width,
      rddId,
      file: openFiles.has(rddId) ? strip.file : undefined,
      boxes,
    }
  })
  return {
    ...heights,
    focusRdd,
    width,
    slots,
    /** The visible rows of all lanes. */
    rows: folded?.rows ?? lanes.flatMap((lane) => lane.rows),
    /** The number of rows, including those that do not fit. */
    rowCount: sum(grid.laneRows),
    /** The width of the row labels. */
    gutter,
    /** Whether an RDD's operation follows its name, instead of having its own line. */
    hasInlineOperations,
    headers: placeHeaders(slots, model),
    /** The area of the driver, the executors and their messages. Its height is 0 if they are left out. */
    cluster: { x: 0, y: height - clusterHeight, width, height: clusterHeight, cardHeight: CARD_HEIGHT[cardSize] },
  }
}

function widenForInlineText(slot: RddColumnOrPlaceholder, hasTag: boolean): RddColumnOrPlaceholder {
  if (slot.isFold) return slot
  const { rdd, operations } = slot.columns[0] as LineageColumn
  const title = estimateTextWidth(formatRddTitle(rdd), 14, 'code') + (rdd.isCached ? RDD_CACHE_BADGE_WIDTH : 0)
  return {
    ...slot,
    width: Math.max(slot.width + (hasTag ? EXECUTOR_TAG_WIDTH : 8), title + 10 + estimateTextWidth(operations, 13)),
  }
}

/** Returns one header for each sequence of columns in the same stage. `previous` is the stage on its left. */
function placeHeaders(slots: readonly PositionedRddColumnOrPlaceholder[], model: LineageModel) {
  const stageOf = (slot: PositionedRddColumnOrPlaceholder | undefined) => slot && model.stageOfRdd.get(slot.rddId)
  return slots.flatMap((first) => {
    const { x, strip, lane } = first
    const y = lane.headerTop
    const slotAt = (index: number) => slots.find((slot) => slot.strip === index && slot.lane.headerTop === y)
    const [stage, previous] = [stageOf(first), stageOf(slotAt(strip - 1))]
    if (stage === undefined || stage === previous) return []
    // A stage that also has the column directly above needs no second header.
    const [above] = sort(
      slots.filter((slot) => slot.strip === strip && slot.lane.headerTop < y),
      ({ lane }) => -lane.top,
    )
    if (stageOf(above) === stage) return []
    const members = [first]
    for (let next = slotAt(strip + 1); next && stageOf(next) === stage; next = slotAt(next.strip + 1))
      members.push(next)
    // A header extends into the next gap, up to the line that marks the shuffle.
    const width = (members.at(-1) ?? first).right - 2 - x
    return { stage, previous, x, y, width, columns: members.flatMap(({ columns }) => columns) }
  })
}

/** Finds the column whose open shuffle files hold the keys of a slot: the slot itself, or its parent. */
export function findOpenShuffleOfSlot({ slots }: LineageLayout, slot: PositionedRddColumnOrPlaceholder) {
  const dependency = slot.columns[0]?.dependencies[0]
  const writer = slots.find(({ file, rddId }) => file && (rddId === slot.rddId || rddId === dependency?.parent))
  return { writer, fetchesOpenFiles: writer && writer !== slot && dependency?.kind === 'shuffle' }
}
