import type { Point } from '../../../scene/geometry.ts'
import type { ReducePicture, ReduceRow } from '../picture/reduces.ts'
import { type Box, boxIn, type JobLayout } from './layout.ts'
import { headOf, linesIn, padOf } from './words.ts'

/** What stands in a line of a box. */
export interface Row<T> {
  readonly row: T
  readonly x: number
  /** The baseline of its letters. */
  readonly y: number
  readonly width: number
}

/** The lines of a box, and how many have no room in it. */
export interface Rows<T> {
  readonly rows: readonly Row<T>[]
  readonly more: number
  /** The start of the line that says how many. */
  readonly moreAt: Point
}

/**
 * Sets rows under the title of a box.
 *
 * @param isWanted a row that is shown in any case: the last one makes room for it.
 */
function place<T>(all: readonly T[], box: Box, layout: JobLayout, isWanted: (row: T) => boolean): Rows<T> {
  const { most, lead } = linesIn(box, layout, all.length)
  const shown = withWanted(all, all.length > most ? Math.max(0, most - 1) : all.length, isWanted)
  const pad = padOf(box, layout)
  const startOf = (line: number) => ({ x: box.x + pad, y: headOf(box, layout) + lead * (line + 1) })
  return {
    rows: shown.map((row, i) => ({ row, ...startOf(i), width: box.width - 2 * pad })),
    more: all.length - shown.length,
    moreAt: startOf(shown.length),
  }
}

/** The first rows; where one that is wanted is further down, it is among them. */
function withWanted<T>(rows: readonly T[], count: number, isWanted: (row: T) => boolean): readonly T[] {
  const wanted = rows.findIndex(isWanted)
  if (wanted < count || count === 0) return rows.slice(0, count)
  return [...rows.slice(0, count - 1), rows[wanted] as T]
}

/** The words of a reducer. Of those that do not fit, what the event brings and the word that one follows are shown. */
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

/** The lines of an output file. */
export function rowsOfOutput<T extends readonly [string, unknown]>(
  { index, pairs }: { readonly index: number; readonly pairs: readonly T[] },
  layout: JobLayout,
  followed: string | undefined,
): Rows<T> | undefined {
  const box = boxIn(layout, 'output', index)
  if (box === undefined || !layout.detailed.reduces) return undefined
  return place(pairs, box, layout, ([word]) => word === followed)
}
