import type { Point } from '../../../scene/geometry.ts'
import type { ReducePicture, ReduceRow } from '../picture/reduces.ts'
import { type Box, boxIn, type JobLayout } from './layout.ts'
import { headOf, linesIn, padOf } from './words.ts'

/** One row of a box, with its position. */
export interface Row<T> {
  readonly row: T
  readonly x: number
  /** The text baseline. */
  readonly y: number
  readonly width: number
}

/** The visible rows of a box, and the number of rows that do not fit. */
export interface Rows<T> {
  readonly rows: readonly Row<T>[]
  readonly more: number
  /** The position of the "… N more" line. */
  readonly moreAt: Point
}

/**
 * Places rows under the title of a box.
 *
 * @param isWanted selects a row that must be shown. If necessary, it replaces the last visible row.
 */
function place<T>(all: readonly T[], box: Box, layout: JobLayout, isWanted: (row: T) => boolean): Rows<T> {
  const { maxLines, lineHeight } = linesIn(box, layout, all.length)
  const shown = withWanted(all, all.length > maxLines ? Math.max(0, maxLines - 1) : all.length, isWanted)
  const pad = padOf(box, layout)
  const startOf = (line: number) => ({ x: box.x + pad, y: headOf(box, layout) + lineHeight * (line + 1) })
  return {
    rows: shown.map((row, i) => ({ row, ...startOf(i), width: box.width - 2 * pad })),
    more: all.length - shown.length,
    moreAt: startOf(shown.length),
  }
}

/** Returns the first `count` rows. If the wanted row comes later, it replaces the last of them. */
function withWanted<T>(rows: readonly T[], count: number, isWanted: (row: T) => boolean): readonly T[] {
  const wanted = rows.findIndex(isWanted)
  if (wanted < count || count === 0) return rows.slice(0, count)
  return [...rows.slice(0, count - 1), rows[wanted] as T]
}

/**
 * Lays out a reducer's keys. If not all keys fit, the followed word stays visible, or else a key that has just arrived.
 */
export function rowsOfReduce(
  { index, rows }: Pick<ReducePicture, 'index' | 'rows'>,
  layout: JobLayout,
  followed: string | undefined,
): Rows<ReduceRow> | undefined {
  const box = boxIn(layout, 'reduce', index)
  if (box === undefined || !layout.detailed.reduces) return undefined
  const isWanted = ({ word, fresh }: ReduceRow) => (followed === undefined ? fresh.length > 0 : word === followed)
  return place(rows, box, layout, isWanted)
}

/** Lays out the lines of an output file. */
export function rowsOfOutput<T extends readonly [string, unknown]>(
  { index, pairs }: { readonly index: number; readonly pairs: readonly T[] },
  layout: JobLayout,
  followed: string | undefined,
): Rows<T> | undefined {
  const box = boxIn(layout, 'output', index)
  if (box === undefined || !layout.detailed.reduces) return undefined
  return place(pairs, box, layout, ([word]) => word === followed)
}
