import { range, sum } from 'd3-array'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import {
  COMPACT_JOB_COLUMN_WIDTHS,
  chooseJobColumnWidths,
  JOB_COLUMNS,
  type JobColumn,
  type JobColumnWidths,
  type JobDataKind,
  MAP_ONLY_COLUMN_WIDTHS,
  NOMINAL_JOB_FIGURE_WIDTH_PX,
} from './columnWidths.ts'

/** A horizontal range in pixels. */
export interface HorizontalExtent {
  readonly x: number
  readonly width: number
}

interface VerticalExtent {
  readonly y: number
  readonly height: number
}

export const JOB_COLUMN_GROUP_TITLES = { map: 'Map', shuffle: 'Shuffle', output: 'Output' } as const

/** The group of columns that a narrow stage shows at one time. */
export type JobColumnGroup = keyof typeof JOB_COLUMN_GROUP_TITLES

/** The positions of the nodes, headings, columns and rows on the job stage. */
export interface JobLayout {
  readonly size: ElementSize
  /** The scale factor for everything except the column widths. */
  readonly zoom: number
  /** Whether each task is drawn as a box, or as a small tile because boxes do not fit. */
  readonly scale: 'boxes' | 'tiles'
  /**
   * Whether a map task's box is tall enough for one line per reducer, and whether a reducer's box is tall enough to
   * list its keys.
   */
  readonly detailed: { readonly maps: boolean; readonly reduces: boolean }
  /** Whether the boxes of the map tasks are large enough to show the emitted pairs. */
  readonly withPairs: boolean
  /** Whether each task is drawn as a row of text, because the stage is narrow and boxes do not fit. */
  readonly usesTextRows: boolean
  /** The group of columns that a narrow stage shows. Undefined if all columns are visible. */
  readonly part: JobColumnGroup | undefined
  readonly margin: number
  /** The right edge of the nodes and the columns. */
  readonly right: number
  /** Whether the row of nodes is drawn, with the messages that start or end there. */
  readonly hasNodes: boolean
  /** The row above the nodes that shows the job's position in a chain. Undefined for a single job. */
  readonly chainRow: VerticalExtent | undefined
  /** The row of nodes at the top. It wraps to two lines on a narrow stage. */
  readonly nodeRow: VerticalExtent & { readonly lines: 1 | 2 }
  /**
   * The y coordinate at which messages travel between nodes, in the gap between the row of nodes and the column
   * headings.
   */
  readonly corridorY: number
  readonly headings: VerticalExtent
  /** The baseline of the column headings. */
  readonly titleY: number
  readonly columns: Readonly<Record<JobColumn, HorizontalExtent>>
  /** The row of each map task. Empty if tasks are drawn as tiles. */
  readonly rows: readonly VerticalExtent[]
  /** The row of each reducer. If the job has no reducers, the row of each map task's output file. */
  readonly reduceRows: readonly VerticalExtent[]
  /** Whether the job has no reducers. */
  readonly isMapOnly: boolean
  /** The top and bottom edges of the columns. */
  readonly top: number
  readonly bottom: number
  /** The box for a reducer's backup task, below the reducers. */
  readonly backup: PixelRect
  /** The font sizes in pixels. */
  readonly fontSizes: { readonly text: number; readonly mono: number }
}

/** The properties of a job that determine its layout. */
interface JobLayoutInputs {
  readonly maps: number
  readonly reducers: number
  /** The number of keys that each reducer has at the end of the run, if known. */
  readonly keys?: readonly number[] | undefined
  readonly content?: JobDataKind
  /** Whether space is kept under the reducers for a backup task. */
  readonly hasBackups?: boolean
  readonly isChain?: boolean
}

/**
 * The minimum stage width and the minimum height of a map task's row at which the emitted pairs are drawn, in pixels
 * before zoom.
 */
const MIN_SIZE_FOR_PAIRS = { width: 840, row: 50 } as const

/** The largest and the smallest line height, as multiples of the font size. */
export const JOB_LINE_HEIGHT_RANGE = { high: 1.35, low: 1.14 } as const
/**
 * The font size of keys and values in a figure of nominal width. Custom jobs get the smallest font, because their pairs
 * are the longest.
 */
const BASE_MONO_FONT_SIZE: Readonly<Record<JobDataKind, number>> = { words: 12.6, pairs: 15, custom: 11.5 }
/** The height that the title of a box and its padding take, in lines. */
const TITLE_LINES = 1.55
/** A reducer's box grows with its number of keys, up to this many keys. */
const MAX_WEIGHTED_KEYS = 10

/** The first and last column of each group of columns. A narrow stage shows one group at a time. */
const SECTION_COLUMNS: Readonly<Record<JobColumnGroup, readonly [JobColumn, JobColumn]>> = {
  map: ['split', 'partition'],
  shuffle: ['partition', 'reduce'],
  output: ['reduce', 'output'],
}
/** A stage narrower than this shows only one group of columns at a time. */
export const JOB_STAGE_NARROW_BREAKPOINT_PX = 600
/** A stage shorter than this, such as on a 1280 x 720 projector, uses tighter spacing. */
const SHORT_STAGE_PX = 460
/**
 * The minimum stage height for drawing the nodes on two lines. `upright` applies to a very narrow stage, such as a
 * phone held upright, and `wide` to any other.
 */
const MIN_TWO_ROW_HEIGHT_PX = { upright: 260, wide: 320 } as const
/** At this width and above, the node names fit on one line. */
const ONE_NODE_ROW_WIDTH_PX = 460

/** The height of a task that is drawn as a row of text. */
const TEXT_ROW_HEIGHT_PX = 18

/** The gap after the last column in presenter mode, where the code pane may be directly to the right. */
export const GAP_BEFORE_CODE_PANE_PX = 32

/** A job with more map tasks than this is drawn as tiles. */
const MAX_MAP_BOXES = 12
/** A job with more reducers than this is drawn as tiles. */
const MAX_REDUCER_BOXES = 8

/**
 * Lays out the job figure for a stage of the given size. In presenter mode, no space is reserved for action buttons.
 */
export function layOutJobFigure(
  size: ElementSize,
  zoom: number,
  shape: JobLayoutInputs,
  part: JobColumnGroup,
  { presenting = false, hasNodes = true } = {},
): JobLayout {
  const narrow = size.width < JOB_STAGE_NARROW_BREAKPOINT_PX
  const phone = size.width < STAGE_PHONE_BREAKPOINT_px
  const isShort = size.height < SHORT_STAGE_PX * Math.max(1, zoom)
  const margin = phone ? 12 : narrow ? 20 : 32
  const chip = (isShort ? 24 : 26) * zoom
  const lines = narrow && size.height >= minTwoRowHeight(size) ? 2 : 1
  const chainRow = shape.isChain ? { y: 2, height: (isShort ? 20 : 26) * Math.max(1, zoom) } : undefined
  const nodeRow = { y: (chainRow?.height ?? 0) + (isShort ? 4 : 5), height: chip, lines } as const
  const stripEnd = nodeRow.y + lines * chip + (lines - 1) * 5
  // Leave enough space between the nodes and the column headings for a message label.
  const corridorY = stripEnd + 16 * zoom
  const headings = { y: hasNodes ? stripEnd + 31 * zoom : nodeRow.y, height: Math.max(20, (isShort ? 24 : 28) * zoom) }
  const top = headings.y + headings.height + (isShort ? 6 : 9) * zoom
  const bottom = size.height - spaceBelowColumns(size, phone, presenting, zoom, shape.hasBackups ?? true)
  const isMapOnly = shape.reducers === 0 && shape.maps > 0
  const shown = narrow && !isMapOnly ? SECTION_COLUMNS[part] : (['split', 'output'] as const)
  // In presenter mode, the code pane may be directly to the right of the figure.
  const right = size.width - margin - (presenting && !narrow ? GAP_BEFORE_CODE_PANE_PX : 0)
  // In presenter mode, the map rows can extend to the bottom edge. There are no action buttons, and the space for a
  // backup task is needed only under the reducers.
  const mapBottom = presenting ? size.height - 8 : bottom
  const gap = (isShort || presenting ? 6 : 12) * zoom
  const rows = layOutRows(shape.maps, top, mapBottom, 150 * zoom, gap)
  const evenRows = layOutRows(shape.reducers, top, bottom, 260 * zoom, gap)
  // There may be no rows: an empty text has no map tasks, and an HDFS-only scenario has no reducers. Use an infinite
  // height then, so that the checks for a minimum row height pass.
  const row = rows[0]?.height ?? Number.POSITIVE_INFINITY
  const reduceRow = evenRows[0]?.height ?? Number.POSITIVE_INFINITY
  const hasTooManyTasks = shape.maps > MAX_MAP_BOXES || shape.reducers > MAX_REDUCER_BOXES
  const scale = hasTooManyTasks || row < 24 * zoom || reduceRow < 34 * zoom ? 'tiles' : 'boxes'
  const withPairs =
    size.width >= MIN_SIZE_FOR_PAIRS.width * zoom && row >= MIN_SIZE_FOR_PAIRS.row * zoom && scale === 'boxes'
  const { content = 'words' } = shape
  const widths = isMapOnly
    ? MAP_ONLY_COLUMN_WIDTHS
    : withPairs
      ? chooseJobColumnWidths(content, hasNodes)
      : COMPACT_JOB_COLUMN_WIDTHS
  const columns = layOutColumns(widths, margin, right, shown)
  // The values of a custom job can be long, so even a single key may need several lines.
  const minKeys = content === 'custom' ? 3 : 1
  const keys = evenRows.map((_, i) => Math.min(MAX_WEIGHTED_KEYS, Math.max(minKeys, shape.keys?.[i] ?? 1)))
  const smallest = 13 * Math.max(1, zoom)
  // The font size grows with the width of the columns. It is limited so that a split can still show three lines of
  // text, and each reducer can show its keys.
  const reduceLines = sum(keys, (count) => count + TITLE_LINES)
  const fitting = Math.min(
    presenting ? Number.POSITIVE_INFINITY : 17 * zoom,
    row / ((content === 'pairs' ? 2 : 3) + TITLE_LINES) / 1.25,
    (reduceRow * keys.length) / reduceLines / 1.25 || Number.POSITIVE_INFINITY,
  )
  const grown = (base: number) =>
    Math.max(smallest, withPairs ? Math.min(fitting, (base * (right - margin)) / NOMINAL_JOB_FIGURE_WIDTH_PX) : 0)
  const fontSizes = { text: grown(12.4), mono: grown(BASE_MONO_FONT_SIZE[content]) }
  const line = fontSizes.mono * JOB_LINE_HEIGHT_RANGE.low
  const reduceRows = isMapOnly ? rows : weightRowsByKeys(evenRows, keys, (1 + TITLE_LINES) * line)
  const lastRow = reduceRows.at(-1)
  return {
    size,
    zoom,
    scale,
    detailed: {
      maps: row >= Math.max(MIN_SIZE_FOR_PAIRS.row * zoom, shape.reducers * line + 4 * zoom),
      reduces: (isMapOnly ? row : reduceRow) >= (2 + TITLE_LINES) * line,
    },
    withPairs,
    usesTextRows:
      narrow &&
      scale === 'tiles' &&
      (bottom - top) / Math.max(shape.maps, shape.reducers, 1) >= TEXT_ROW_HEIGHT_PX * zoom,
    part: narrow ? part : undefined,
    isMapOnly,
    margin,
    right,
    hasNodes,
    chainRow,
    nodeRow,
    corridorY,
    headings,
    titleY: headings.y + headings.height / 2 + smallest * 0.38,
    columns,
    rows: scale === 'tiles' ? [] : rows,
    reduceRows: scale === 'tiles' ? [] : reduceRows,
    top,
    bottom,
    backup: {
      x: columns.reduce.x - 36 * zoom,
      y: (lastRow?.y ?? top) + (lastRow?.height ?? 0) + 8 * zoom,
      width: columns.reduce.width + 36 * zoom,
      height: 30 * zoom,
    },
    fontSizes,
  }
}

/**
 * Resizes rows of equal height so that a reducer with more keys gets a taller row. The total height stays the same.
 * Every row gets at least `minHeight`, if there is space.
 */
function weightRowsByKeys(rows: JobLayout['rows'], keys: readonly number[], minHeight: number): JobLayout['rows'] {
  const even = rows[0]?.height ?? 0
  const base = Math.min(even, minHeight)
  const weights = keys.map((count) => count - 0.8)
  const unit = ((even - base) * rows.length) / sum(weights)
  let shift = 0
  return rows.map(({ y }, i) => {
    const row = { y: y + shift, height: base + (weights[i] ?? 0) * unit }
    shift += row.height - even
    return row
  })
}

const minTwoRowHeight = ({ width }: ElementSize) =>
  width < ONE_NODE_ROW_WIDTH_PX ? MIN_TWO_ROW_HEIGHT_PX.upright : MIN_TWO_ROW_HEIGHT_PX.wide

/**
 * Returns the height to reserve below the columns for a backup task and the action buttons. Presenter mode has no
 * buttons.
 */
function spaceBelowColumns(
  size: ElementSize,
  phone: boolean,
  presenting: boolean,
  zoom: number,
  hasBackups: boolean,
): number {
  const { height } = size
  if ((height < minTwoRowHeight(size) || !hasBackups) && (phone || presenting)) return 8
  if (phone) return 40
  return presenting ? 44 * zoom : height < SHORT_STAGE_PX ? 62 : 64
}

/**
 * Scales the columns so that the range from `first` to `last` fills the space from `start` to `end`. The other columns
 * lie outside that space.
 */
function layOutColumns(
  widths: JobColumnWidths,
  start: number,
  end: number,
  [first, last]: readonly [JobColumn, JobColumn],
): Record<JobColumn, HorizontalExtent> {
  const from = JOB_COLUMNS.indexOf(first)
  const to = JOB_COLUMNS.indexOf(last)
  const widthOf = (columns: readonly JobColumn[]) => sum(columns, (column) => widths[column].width + widths[column].gap)
  const unit = Math.max(0.2, (end - start) / (widthOf(JOB_COLUMNS.slice(from, to + 1)) - widths[last].gap))
  let x = start - widthOf(JOB_COLUMNS.slice(0, from)) * unit
  const found = {} as Record<JobColumn, HorizontalExtent>
  for (const column of JOB_COLUMNS) {
    found[column] = { x, width: widths[column].width * unit }
    x += widthOf([column]) * unit
  }
  return found
}

/** Stacks `count` equal rows from `top` toward `bottom`. No row is taller than `maxHeight`. */
function layOutRows(count: number, top: number, bottom: number, maxHeight: number, widestGap: number) {
  const availableHeight = Math.max(40, bottom - top)
  const gap = Math.min(widestGap, availableHeight / Math.max(1, count) / 5)
  const height = Math.min(maxHeight, (availableHeight - gap * (count - 1)) / Math.max(1, count))
  if (count > MAX_MAP_BOXES) return []
  return range(count).map((i) => ({ y: top + i * (height + gap), height }))
}

/** Returns the box at the given column and row. */
export function findJobFigureBox(layout: JobLayout, column: JobColumn, index: number): PixelRect | undefined {
  const row = (column === 'reduce' || column === 'output' ? layout.reduceRows : layout.rows)[index]
  return row && { ...layout.columns[column], ...row }
}
