import { sumOfField } from '../../../protocols/collections.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type FingerIndexRange, type FingerRow, isFingerChanged } from '../model/fingerRows.ts'
import type { FingerCheckResult } from '../model/fingerSearch.ts'
import { type FingerTableModel, fingerRangesOverlap } from '../model/fingerTable.ts'

/**
 * One row of the displayed finger table. It shows one finger, or several consecutive fingers that point to the same
 * node.
 */
export interface DisplayedFingerRow extends FingerIndexRange, Omit<FingerRow, 'i'> {
  readonly isStale: boolean
  readonly result: FingerCheckResult | undefined
}

export type FingerTableColumnName = 'index' | 'start' | 'interval' | 'jump' | 'node' | 'result'

/** A layout that fits a whole finger table without scrolling. Lengths are in pixels at a font size of 15. */
export interface FingerTableLayout {
  /** `rows` is a normal table with one row per finger. `strip` shows the fingers side by side, and wraps like text. */
  readonly shape: 'rows' | 'strip'
  readonly lines: readonly DisplayedFingerRow[]
  readonly columns: readonly { readonly name: FingerTableColumnName; readonly width: number }[]
  /** Whether each finger's start is shown with its calculation, such as "80 + 16 = 96". */
  readonly hasSums: boolean
  readonly rowHeight: number
}

/** The height of the title and the column headings. */
export const FINGER_TABLE_HEADING_HEIGHT = 60
const ROW_HEIGHT = { min: 17, unmerged: 20, merged: 23, comfortable: 28, max: 39 } as const
const DIGIT_WIDTH = estimateTextWidth('0', 15, 'code')
const RESULT_WIDTH = 166
const INDEX_WIDTH = 72
/** The heading of the intervals is wider than a short interval. */
const MIN_INTERVAL_WIDTH = 84
/** In a narrower table, the calculations would fit beside the intervals but not beside the results of a search. */
const MIN_WIDTH_FOR_SUMS = 400
const STRIP_HEADING_WIDTH = 42
const MAX_FINGERS_IN_SHORT_TABLE = 12

/** Most fingers of a long table repeat their neighbors, and one row for each would leave no space for a chart. */
export const isFingerTableLong = ({ rows }: FingerTableModel): boolean => rows.length > MAX_FINGERS_IN_SHORT_TABLE

/** Returns the height in which the rows of a table are easy to read. */
export const getPreferredFingerRowsHeight = (table: FingerTableModel): number =>
  isFingerTableLong(table)
    ? mergeRows(table, 0).length * ROW_HEIGHT.unmerged
    : table.rows.length * ROW_HEIGHT.comfortable

/**
 * Lays out a finger table. If the panel is too narrow, the table omits the calculations of the starts, and then the
 * last column. If the table is long or the panel is too short, consecutive fingers with the same target share one row.
 */
export function layOutFingerTable(
  table: FingerTableModel,
  { width, height }: Size,
  hasIntervals = true,
  hasNodePrefix = false,
): FingerTableLayout {
  const bits = table.rows.length
  const digits = String(2 ** bits - 1).length
  const space = height - FINGER_TABLE_HEADING_HEIGHT
  const isLong = isFingerTableLong(table)
  const maxRows = bits * ROW_HEIGHT.unmerged <= space ? bits : space / ROW_HEIGHT.merged
  const lines = mergeRows(table, isLong ? 0 : maxRows)
  const rowHeight = Math.min(isLong ? ROW_HEIGHT.merged : ROW_HEIGHT.max, Math.floor(space / lines.length))
  const idWidth = digits * DIGIT_WIDTH
  const prefixWidth = hasNodePrefix ? DIGIT_WIDTH : 0
  // A changed entry shows "old → new" and needs a wider column. If identifiers are short, reserve that width even
  // without a change, so that the columns do not move between steps.
  const hasKey = table.soughtKey !== undefined
  const hasChange = table.rows.some(isFingerChanged) || (digits <= 4 && !hasKey)
  const choice = (hasSums: boolean, hasDetails: boolean) => {
    const startWidth = hasSums ? 2 * idWidth + 110 : Math.max(52, idWidth + 12)
    const nodeWidth = Math.max(46, idWidth + 14) + prefixWidth
    // The first two widths do not depend on the step, so that the columns hold still when a search begins.
    const spare = Math.max(0, width - INDEX_WIDTH - startWidth - nodeWidth - RESULT_WIDTH)
    const columns: FingerTableLayout['columns'][number][] = [
      { name: 'index', width: INDEX_WIDTH },
      { name: 'start', width: startWidth + spare / 2 },
      { name: 'node', width: hasChange ? 2 * (idWidth + prefixWidth) + 36 : nodeWidth },
    ]
    if (hasDetails)
      columns.push(
        hasKey
          ? { name: 'result', width: RESULT_WIDTH }
          : { name: hasIntervals ? 'interval' : 'jump', width: Math.max(MIN_INTERVAL_WIDTH, 2 * idWidth + 22) },
      )
    return { hasSums, columns }
  }
  const fitting = [choice(width >= MIN_WIDTH_FOR_SUMS, true), choice(false, true), choice(false, false)].find(
    ({ columns }) => sumOfField(columns, 'width') <= width,
  )
  // An empty table would fit in one merged row, but that row would hide the starts.
  if (fitting !== undefined && Math.min(rowHeight, space / 2) >= ROW_HEIGHT.min)
    return { shape: 'rows', lines, rowHeight, ...fitting }
  return stripLayout(table, width, idWidth + prefixWidth + 10)
}

function stripLayout(table: FingerTableModel, width: number, cellWidth: number): FingerTableLayout {
  const perLine = Math.floor((width - STRIP_HEADING_WIDTH) / cellWidth)
  const isOneLine = table.rows.length <= perLine
  // If fingers must be merged to fit, allow one cell less, because a cell with several fingers is wider.
  const lines = mergeRows(table, isOneLine ? perLine : perLine - 1)
  const names: FingerTableColumnName[] = lines.length <= perLine ? ['index', 'start', 'node'] : ['index', 'node']
  const columns = names.map((name) => ({ name, width: cellWidth }))
  return { shape: 'strip', lines, columns, hasSums: false, rowHeight: ROW_HEIGHT.min }
}

/**
 * Merges consecutive fingers that would look the same into one row, starting at finger 0. Stops merging as soon as the
 * table fits in `max` rows.
 */
function mergeRows({ rows, stale, search, highlight }: FingerTableModel, max: number): DisplayedFingerRow[] {
  const isHighlighted = (range: FingerIndexRange) => highlight !== undefined && fingerRangesOverlap(range, highlight)
  const lines: DisplayedFingerRow[] = []
  for (const { i, ...row } of rows) {
    const line = { ...row, first: i, last: i, isStale: stale.has(i), result: search?.results.get(i) }
    const previous = lines.at(-1)
    const isEqual =
      previous !== undefined &&
      (['before', 'after', 'isStale', 'result'] as const).every((field) => previous[field] === line[field]) &&
      isHighlighted(previous) === isHighlighted(line)
    if (isEqual && lines.length + rows.length - i > max)
      lines[lines.length - 1] = { ...previous, last: i, end: line.end }
    else lines.push(line)
  }
  return lines
}
