import type { ElementSize } from '../../../ui/useSize.ts'
import {
  BASE_WIDTH,
  COLUMNS,
  COMPACT_WIDTHS,
  type Column,
  type Content,
  type Widths,
  widthsFor,
} from './columnWidths.ts'

/** A rectangle in pixels, measured from the top left corner of the figure. */
export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** A horizontal range in pixels. */
export interface Span {
  readonly x: number
  readonly width: number
}

/** The group of columns that a narrow stage shows at one time. */
export type Part = 'map' | 'shuffle' | 'output'

/** Whether each task is drawn as a box, or as a small tile because boxes do not fit. */
export type Scale = 'boxes' | 'tiles'

/** The positions of the nodes, headings, columns and rows on the job stage. */
export interface JobLayout {
  readonly size: ElementSize
  /** The scale factor for everything except the column widths. */
  readonly zoom: number
  readonly scale: Scale
  /**
   * Whether a map task's box is tall enough for one line per reducer, and whether a reducer's box is tall enough to
   * list its keys.
   */
  readonly detailed: { readonly maps: boolean; readonly reduces: boolean }
  /** Whether the boxes of the map tasks are large enough to show the emitted pairs. */
  readonly withPairs: boolean
  /** Whether each task is drawn as a row of text, because the stage is narrow and boxes do not fit. */
  readonly usesTextRows: boolean
  /** The section that a narrow stage shows. Undefined if all columns are visible. */
  readonly part: Part | undefined
  readonly margin: number
  /** The right edge of the nodes and the columns. */
  readonly right: number
  /** Whether the row of nodes is drawn, with the messages that start or end there. */
  readonly hasNodes: boolean
  /** The row of nodes at the top. It wraps to two lines on a narrow stage. */
  readonly nodeRow: { readonly y: number; readonly height: number; readonly lines: 1 | 2 }
  /** The vertical center of the corridor for messages between the nodes and the column headings. */
  readonly corridorY: number
  readonly headings: { readonly y: number; readonly height: number }
  /** The baseline of the column headings. */
  readonly titleY: number
  readonly columns: Readonly<Record<Column, Span>>
  /** The position and height of each map row and each reducer row. Empty if tasks are drawn as tiles. */
  readonly rows: readonly { readonly y: number; readonly height: number }[]
  readonly reduceRows: readonly { readonly y: number; readonly height: number }[]
  /** The top and bottom edges of the columns. */
  readonly top: number
  readonly bottom: number
  /** The box for a reducer's backup task, below the reducers. */
  readonly backup: Box
  /** The font sizes in pixels. */
  readonly fontSizes: { readonly text: number; readonly mono: number }
}

/** The properties of a job that determine its layout. */
export interface JobShape {
  readonly maps: number
  readonly reducers: number
  /** The number of keys that each reducer has at the end of the run, if known. */
  readonly keys?: readonly number[] | undefined
  readonly content?: Content
  /** Whether space is kept under the reducers for a backup task. */
  readonly hasBackups?: boolean
}

/** A smaller stage or row, before zoom, has no space for the pairs that map emits. */
const PAIRS_FROM = { width: 840, row: 50 } as const

/** The line height as a multiple of the font size. */
export const LEAD = { high: 1.35, low: 1.14 } as const
/** The height that the title of a box and its padding take, in lines. */
const TITLE_LINES = 1.55
/** A reducer with more keys than this gets no extra height for them. */
const MAX_WEIGHTED_KEYS = 10

/** The first and last column of each section on a narrow stage. */
const PARTS: Readonly<Record<Part, readonly [Column, Column]>> = {
  map: ['split', 'partition'],
  shuffle: ['partition', 'reduce'],
  output: ['reduce', 'output'],
}
/** A stage narrower than this shows only one section of the columns at a time. */
export const NARROW = 600
/** A stage shorter than this, such as on a 1280 x 720 projector, uses tighter spacing. */
const LOW = 460
/** A stage shorter than this has space for only one line of nodes. */
const LOWEST = { upright: 260, wide: 320 } as const
/** At this width and above, the node names fit on one line. */
const ONE_LINE = 460
/** On a stage narrower than this, the action buttons are placed elsewhere (see `Figure`). */
const PHONE = 560

/** The height of a task that is drawn as a row of text. */
const LINE = 18

/** The gap after the last column in presenter mode, where the code pane may be directly to the right. */
export const BEFORE_CODE = 32

/** A job with more tasks than this is drawn as tiles. */
const MOST_MAPS = 12
const MOST_REDUCERS = 8

/**
 * Lays out the job figure for a stage of the given size. In presenter mode, no space is reserved for action buttons.
 */
export function layOut(
  size: ElementSize,
  zoom: number,
  shape: JobShape,
  part: Part,
  { presenting = false, hasNodes = true } = {},
): JobLayout {
  const narrow = size.width < NARROW
  const phone = size.width < PHONE
  const low = size.height < LOW * Math.max(1, zoom)
  const margin = phone ? 12 : narrow ? 20 : 32
  const chip = (low ? 24 : 26) * zoom
  const lines = narrow && size.height >= lowest(size) ? 2 : 1
  const strip = { y: low ? 4 : 5, height: chip, lines } as const
  const stripEnd = strip.y + lines * chip + (lines - 1) * 5
  // A message between two nodes fits between the nodes and the headings.
  const corridorY = stripEnd + 16 * zoom
  const headings = {
    y: hasNodes ? stripEnd + 31 * zoom : strip.y,
    height: Math.max(20, (low ? 24 : 28) * zoom),
  }
  const top = headings.y + headings.height + (low ? 6 : 9) * zoom
  const bottom = size.height - roomBelow(size, phone, presenting, zoom, shape.hasBackups ?? true)
  const shown = narrow ? PARTS[part] : (['split', 'output'] as const)
  // In presenter mode, the code pane may be directly to the right of the figure.
  const right = size.width - margin - (presenting && !narrow ? BEFORE_CODE : 0)
  // In presenter mode, the map rows extend to the bottom edge, because a reducer's backup task is in another column.
  const mapBottom = presenting ? size.height - 8 : bottom
  const gap = (low || presenting ? 6 : 12) * zoom
  const rows = rowsIn(shape.maps, top, mapBottom, 150 * zoom, gap)
  const evenRows = rowsIn(shape.reducers, top, bottom, 260 * zoom, gap)
  // An empty text has no map tasks, and an HDFS-only scenario has no reducers. Missing rows do not limit the height.
  const row = rows[0]?.height ?? Number.POSITIVE_INFINITY
  const reduceRow = evenRows[0]?.height ?? Number.POSITIVE_INFINITY
  const scale = scaleOf(shape, row, reduceRow, zoom)
  const withPairs = size.width >= PAIRS_FROM.width * zoom && row >= PAIRS_FROM.row * zoom && scale === 'boxes'
  const { content = 'words' } = shape
  const columns = spans(withPairs ? widthsFor(content, hasNodes) : COMPACT_WIDTHS, margin, right, shown)
  const keys = evenRows.map((_, i) => Math.min(MAX_WEIGHTED_KEYS, Math.max(1, shape.keys?.[i] ?? 1)))
  const smallest = 13 * Math.max(1, zoom)
  // Text grows with the columns, as long as three lines of a split and the keys of the reducers still fit.
  const reduceLines = keys.reduce((sum, count) => sum + count + TITLE_LINES, 0)
  const fitting = Math.min(
    presenting ? Number.POSITIVE_INFINITY : 17 * zoom,
    row / ((content === 'pairs' ? 2 : 3) + TITLE_LINES) / 1.25,
    (reduceRow * keys.length) / reduceLines / 1.25 || Number.POSITIVE_INFINITY,
  )
  const grown = (base: number) =>
    Math.max(smallest, withPairs ? Math.min(fitting, (base * (right - margin)) / BASE_WIDTH) : 0)
  const letters = { text: grown(12.4), mono: grown(content === 'pairs' ? 15 : 12.6) }
  const line = letters.mono * LEAD.low
  const reduceRows = weighted(evenRows, keys, (1 + TITLE_LINES) * line)
  const lastRow = reduceRows.at(-1)
  return {
    size,
    zoom,
    scale,
    detailed: {
      maps: row >= Math.max(PAIRS_FROM.row * zoom, shape.reducers * line + 4 * zoom),
      reduces: reduceRow >= (2 + TITLE_LINES) * line,
    },
    withPairs,
    usesTextRows:
      narrow && scale === 'tiles' && (bottom - top) / Math.max(shape.maps, shape.reducers, 1) >= LINE * zoom,
    part: narrow ? part : undefined,
    margin,
    right,
    hasNodes,
    nodeRow: strip,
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
    fontSizes: letters,
  }
}

/**
 * Redistributes the height of equal rows by their number of keys. Every row gets at least `minHeight`, if there is
 * space.
 */
function weighted(rows: JobLayout['rows'], keys: readonly number[], least: number): JobLayout['rows'] {
  const even = rows[0]?.height ?? 0
  const base = Math.min(even, least)
  const weights = keys.map((count) => count - 0.8)
  const unit = ((even - base) * rows.length) / weights.reduce((sum, weight) => sum + weight, 0)
  let shift = 0
  return rows.map(({ y }, i) => {
    const row = { y: y + shift, height: base + (weights[i] ?? 0) * unit }
    shift += row.height - even
    return row
  })
}

const lowest = ({ width }: ElementSize) => (width < ONE_LINE ? LOWEST.upright : LOWEST.wide)

/**
 * Returns the height to reserve below the columns for a backup task and the action buttons. Presenter mode has no
 * buttons.
 */
function roomBelow(size: ElementSize, phone: boolean, presenting: boolean, zoom: number, hasBackups: boolean): number {
  const { height } = size
  if ((height < lowest(size) || !hasBackups) && (phone || presenting)) return 8
  if (phone) return 40
  return presenting ? 44 * zoom : height < LOW ? 62 : 64
}

/**
 * Scales the columns so that the range from `first` to `last` fills the space from `start` to `end`. The other columns
 * lie outside that space.
 */
function spans(
  widths: Widths,
  start: number,
  end: number,
  [first, last]: readonly [Column, Column],
): Record<Column, Span> {
  const from = COLUMNS.indexOf(first)
  const to = COLUMNS.indexOf(last)
  const units = COLUMNS.slice(from, to + 1).reduce(
    (sum, column, i) => sum + widths[column].width + (from + i < to ? widths[column].gap : 0),
    0,
  )
  const unit = Math.max(0.2, (end - start) / units)
  const before = COLUMNS.slice(0, from).reduce((sum, column) => sum + widths[column].width + widths[column].gap, 0)
  let x = start - before * unit
  const found = {} as Record<Column, Span>
  for (const column of COLUMNS) {
    found[column] = { x, width: widths[column].width * unit }
    x += (widths[column].width + widths[column].gap) * unit
  }
  return found
}

/** Stacks `count` equal rows from `top` toward `bottom`. No row is taller than `maxHeight`. */
function rowsIn(
  count: number,
  top: number,
  bottom: number,
  most: number,
  widestGap: number,
): { y: number; height: number }[] {
  const room = Math.max(40, bottom - top)
  const gap = Math.min(widestGap, room / Math.max(1, count) / 5)
  const height = Math.min(most, (room - gap * (count - 1)) / Math.max(1, count))
  if (count > MOST_MAPS) return []
  return Array.from({ length: count }, (_, i) => ({ y: top + i * (height + gap), height }))
}

function scaleOf({ maps, reducers }: JobShape, row: number, reduceRow: number, zoom: number): Scale {
  const tooMany = maps > MOST_MAPS || reducers > MOST_REDUCERS
  return tooMany || row < 24 * zoom || reduceRow < 34 * zoom ? 'tiles' : 'boxes'
}

/** Returns the box at the given column and row. */
export function boxIn(layout: JobLayout, column: Column, index: number): Box | undefined {
  const row = (column === 'reduce' || column === 'output' ? layout.reduceRows : layout.rows)[index]
  return row && { ...layout.columns[column], ...row }
}
