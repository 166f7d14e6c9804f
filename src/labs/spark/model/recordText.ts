import { groups, sum } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkRecord } from '../../../protocols/spark/program/types.ts'
import type { SparkRecordsSummary } from '../../../protocols/spark/state.ts'

/** A list is truncated after this many items, because no box has space for more. */
const MAX_LIST_ITEMS = 40

function formatValue(value: SparkRecord): string {
  if (typeof value === 'string') return value === '' ? '""' : value.replace(/\s/g, ' ')
  if (typeof value === 'number')
    return String(Math.abs(value) < 0.01 ? Number(value.toPrecision(2)) : Number(value.toFixed(2)))
  return Array.isArray(value) ? formatList(value, formatValue) : JSON.stringify(value)
}

function formatList(items: readonly SparkRecord[], formatItem: (item: SparkRecord) => string): string {
  return `[${items.slice(0, MAX_LIST_ITEMS).map(formatItem).join(', ')}${items.length > MAX_LIST_ITEMS ? ', …' : ''}]`
}

/** Writes a record as a textbook does: a pair in parentheses, strings without quotes, and numbers rounded. */
export function formatRecordForFigure(record: SparkRecord): string {
  return Array.isArray(record) && record.length === 2 ? `(${record.map(formatValue).join(', ')})` : formatValue(record)
}

/** Formats the result of an action. `isList` is true for `collect` and `take`, which return a list of records. */
export function formatRddActionResult(value: SparkRecord, isList: boolean): string {
  return isList && Array.isArray(value) ? formatList(value, formatRecordForFigure) : formatRecordForFigure(value)
}

/** Writes a block of a shuffle file on one line. Equal records are counted, as in "3 × (frog, 1)". */
export function formatShuffleBlock({ count, sample }: SparkRecordsSummary): string {
  if (count > sample.length) return formatCount(count, 'record')
  return groups(sample, formatRecordForFigure)
    .map(([text, { length }]) => (length > 1 ? `${length} × ${text}` : text))
    .join(', ')
}

/**
 * Writes the values that a combiner merged into the only pair of a block: "1 + 1 + 1" if the pair holds their sum, or
 * else "4, 9". Returns undefined if the block is not the result of such a merge.
 */
export function formatCombinedValues(pairs: readonly SparkRecord[], block: SparkRecordsSummary | undefined) {
  if (block?.count !== 1 || pairs.length < 2) return undefined
  const [merged, ...values] = [...block.sample, ...pairs].map((pair) =>
    Array.isArray(pair) ? (pair[1] ?? null) : pair,
  )
  return values.map(formatValue).join(sum(values, Number) === merged ? ' + ' : ', ')
}

/** Fits a partition into `maxLines` lines: its first records, and a line that counts the others. */
export function formatRecordsAsLines(
  { count, sample }: SparkRecordsSummary,
  maxLines: number,
): { records: string[]; rest?: string } {
  if (count === 0) return { records: [], rest: 'empty' }
  const isComplete = count <= Math.min(maxLines, sample.length)
  const records = sample.slice(0, isComplete ? count : Math.max(0, maxLines - 1)).map(formatRecordForFigure)
  if (isComplete) return { records }
  return { records, rest: records.length === 0 ? formatCount(count, 'record') : `+ ${count - records.length} more` }
}
