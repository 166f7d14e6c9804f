import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import type { OutputFileViewModel } from '../model/outputFiles.ts'
import { type ReducerKeyWithValues, type ReduceTaskViewModel, reducerRowContainsKey } from '../model/reduceTasks.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import { jobBoxPadding, jobBoxTitleBaseline, lineCapacityAndHeightOfBox } from './text/boxText.ts'
import { monospaceCharWidth } from './text/flowTokens.ts'
import { type WrappedReducerRow, wrapReducerRows } from './text/wrappedKeyGroups.ts'

/** One row of a box. `y` is the baseline of its text. */
interface PlacedKeyRow<T> extends Point {
  readonly row: T
  readonly width: number
  /** Set if the rows of a reducer are wrapped onto several lines. */
  readonly wrapped?: WrappedReducerRow & { readonly lineHeight: number }
}

/** The visible rows of a box, and the number of rows that do not fit. */
export interface KeyListLayout<T> {
  readonly rows: readonly PlacedKeyRow<T>[]
  readonly more: number
  /** The position of the "… N more" line. */
  readonly moreAt: Point
}

/**
 * Places rows under the title of a box.
 *
 * @param isWanted selects a row that must be shown. If necessary, it replaces the last visible row.
 */
function placeRows<T>(
  all: readonly T[],
  box: PixelRect,
  layout: JobLayout,
  isWanted: (row: T) => boolean,
): KeyListLayout<T> {
  const { maxLines, lineHeight } = lineCapacityAndHeightOfBox(box, layout, all.length)
  const shown = takeIncludingWanted(all, all.length > maxLines ? Math.max(0, maxLines - 1) : all.length, isWanted)
  const pad = jobBoxPadding(box, layout)
  const startOf = (line: number) => ({ x: box.x + pad, y: jobBoxTitleBaseline(box, layout) + lineHeight * (line + 1) })
  return {
    rows: shown.map((row, i) => ({ row, ...startOf(i), width: box.width - 2 * pad })),
    more: all.length - shown.length,
    moreAt: startOf(shown.length),
  }
}

/** Returns the first `count` rows. If the wanted row comes later, it replaces the last of them. */
function takeIncludingWanted<T>(rows: readonly T[], count: number, isWanted: (row: T) => boolean): readonly T[] {
  const wanted = rows.findIndex(isWanted)
  if (wanted < count || count === 0) return rows.slice(0, count)
  return [...rows.slice(0, count - 1), rows[wanted] as T]
}

/**
 * Lays out a reducer's keys. If not all keys fit, one key is kept visible: the word that the user follows or, if there
 * is none, a key that has just arrived.
 */
export function layOutReducerRows(
  { index, rows }: ReduceTaskViewModel,
  layout: JobLayout,
  followed: string | undefined,
): KeyListLayout<ReducerKeyWithValues> | undefined {
  const box = findJobFigureBox(layout, 'reduce', index)
  if (box === undefined || !layout.detailed.reduces) return undefined
  const isWanted = (row: ReducerKeyWithValues) =>
    followed === undefined ? row.fresh.length > 0 : reducerRowContainsKey(row, followed)
  return placeWrappedRows(rows, box, layout) ?? placeRows(rows, box, layout, isWanted)
}

/** Returns undefined if the rows need no wrapping, or if the box is too small for the wrapped rows. */
function placeWrappedRows(
  rows: readonly ReducerKeyWithValues[],
  box: PixelRect,
  layout: JobLayout,
): KeyListLayout<ReducerKeyWithValues> | undefined {
  const pad = jobBoxPadding(box, layout)
  const [x, width] = [box.x + pad, box.width - 2 * pad]
  const { maxLines, lineHeight } = lineCapacityAndHeightOfBox(box, layout)
  const wrappedRows = wrapReducerRows(rows, width / monospaceCharWidth(layout.fontSizes.mono), maxLines)
  if (wrappedRows === undefined) return undefined
  let nextY = jobBoxTitleBaseline(box, layout) + lineHeight
  const placed = wrappedRows.map((wrapped, i) => {
    const y = nextY
    nextY += wrapped.lines.length * lineHeight
    return { row: rows[i] as ReducerKeyWithValues, x, y, width, wrapped: { ...wrapped, lineHeight } }
  })
  return { rows: placed, more: 0, moreAt: { x, y: nextY } }
}

/** Lays out the lines of an output file. */
export function layOutOutputRows(
  { index, pairs }: OutputFileViewModel,
  layout: JobLayout,
  followed: string | undefined,
): KeyListLayout<KeyValuePair> | undefined {
  const box = findJobFigureBox(layout, 'output', index)
  if (box === undefined || !layout.detailed.reduces) return undefined
  return placeRows(pairs, box, layout, ([word]) => word === followed)
}
