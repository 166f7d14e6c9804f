import type { Size } from '../../../ui/useSize.ts'
import {
  BASE_WIDTH,
  COLUMNS,
  COMPACT_WIDTHS,
  type Column,
  type Content,
  type Widths,
  widthsFor,
} from './columnWidths.ts'

/** A rectangle of the drawing, in pixels from its top left corner. */
export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** Part of a column, from left to right. */
export interface Span {
  readonly x: number
  readonly width: number
}

/** What a narrow stage shows of the columns at a time. */
export type Part = 'map' | 'shuffle' | 'output'

/** Whether there is room for a box for each task, or only for tiles. */
export type Scale = 'boxes' | 'tiles'

/** Where everything stands on the stage of a job. */
export interface JobLayout {
  readonly size: Size
  /** Everything but the columns is drawn this many times its normal size. */
  readonly zoom: number
  readonly scale: Scale
  /** Whether the boxes of maps have room for a line for each reducer, and those of reducers for their words. */
  readonly detailed: { readonly maps: boolean; readonly reduces: boolean }
  /** Whether the boxes of maps have room for the pairs that map emits. */
  readonly withPairs: boolean
  /** Whether each task is a line of words across a narrow stage, which has no room for boxes. */
  readonly inLines: boolean
  /** Which part of the columns a narrow stage shows; undefined where all are seen. */
  readonly part: Part | undefined
  readonly margin: number
  /** Where the nodes and the columns end on the right. */
  readonly right: number
  /** Whether the row of nodes is drawn, with the messages that start or end there. */
  readonly hasNodes: boolean
  /** The row of nodes on top: two lines of them on a narrow stage. */
  readonly strip: { readonly y: number; readonly height: number; readonly lines: 1 | 2 }
  /** Middle of the free way between the nodes and the columns' titles. */
  readonly corridorY: number
  readonly headings: { readonly y: number; readonly height: number }
  /** Baseline of the columns' titles. */
  readonly titleY: number
  readonly columns: Readonly<Record<Column, Span>>
  /** A box's height and place in each row of the maps, and of the reducers; empty for tiles. */
  readonly rows: readonly { readonly y: number; readonly height: number }[]
  readonly reduceRows: readonly { readonly y: number; readonly height: number }[]
  /** Where the columns begin and end. */
  readonly top: number
  readonly bottom: number
  /** Where a backup of a reducer stands, under the reducers. */
  readonly backup: Box
  /** Sizes of letters in pixels. */
  readonly letters: { readonly text: number; readonly mono: number }
}

/** The size of a job. */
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

/** The columns of each part of a narrow stage. */
const PARTS: Readonly<Record<Part, readonly [Column, Column]>> = {
  map: ['split', 'partition'],
  shuffle: ['partition', 'reduce'],
  output: ['reduce', 'output'],
}
/** Below this width a stage shows a part of its columns at a time. */
export const NARROW = 600
/** Below this height, as on a projector of 1280 x 720, all stands closer together. */
const LOW = 460
/** Below this height one line of nodes is all there is room for. */
const LOWEST = { upright: 260, wide: 320 } as const
/** From this width on the names of the nodes fit in one line. */
const ONE_LINE = 460
/** Below this width the actions stand elsewhere (see `Figure`). */
const PHONE = 560

/** Height of a line of words. */
const LINE = 18

/** Space behind the last column on a projection, where the code may follow; alone, it ends where the way on does. */
export const BEFORE_CODE = 32

/** The most boxes that are drawn; the rest is for tiles. */
const MOST_MAPS = 12
const MOST_REDUCERS = 8

/** Lays the figure out for a stage. `presenting`: there are no actions under it. */
export function layOut(
  size: Size,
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
  // On a projection the code follows at once.
  const right = size.width - margin - (presenting && !narrow ? BEFORE_CODE : 0)
  // On a projection maps go down to the edge: a backup of a reducer stands in another column.
  const mapBottom = presenting ? size.height - 8 : bottom
  const gap = (low || presenting ? 6 : 12) * zoom
  const rows = rowsIn(shape.maps, top, mapBottom, 150 * zoom, gap)
  const evenRows = rowsIn(shape.reducers, top, bottom, 260 * zoom, gap)
  // Without a map, such as for an empty text, there is room enough; so there is without reducers, for HDFS alone.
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
    inLines: narrow && scale === 'tiles' && (bottom - top) / Math.max(shape.maps, shape.reducers, 1) >= LINE * zoom,
    part: narrow ? part : undefined,
    margin,
    right,
    hasNodes,
    strip,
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
    letters,
  }
}

/** Shares the height of even rows by their number of keys. A row with one key gets `least`, if there is space. */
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

const lowest = ({ width }: Size) => (width < ONE_LINE ? LOWEST.upright : LOWEST.wide)

/** What stands under the columns: a backup, and beside it the actions; on a projection there are none. */
function roomBelow(size: Size, phone: boolean, presenting: boolean, zoom: number, hasBackups: boolean): number {
  const { height } = size
  if ((height < lowest(size) || !hasBackups) && (phone || presenting)) return 8
  if (phone) return 40
  return presenting ? 44 * zoom : height < LOW ? 62 : 64
}

/** Columns so wide that those from `first` to `last` go from `start` to `end`; others lie beyond. */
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

/** `count` rows between `top` and `bottom`, none higher than `most`; from the top. */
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

/** The box of a column in a row. */
export function boxIn(layout: JobLayout, column: Column, index: number): Box | undefined {
  const row = (column === 'reduce' || column === 'output' ? layout.reduceRows : layout.rows)[index]
  return row && { ...layout.columns[column], ...row }
}
