import { sum } from 'd3-array'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'

/** The length of ", " and of " …", in characters. */
const SEPARATOR_LENGTH = 2

/**
 * Formats as many identifiers as fit in `maxLength` characters, but at least one: "15, 20, 32 …". Returns "nil" for an
 * empty list.
 */
export function formatIdList(list: readonly (DhtId | string)[], maxLength: number): string {
  if (list.length === 0) return 'nil'
  const shown = countItemsThatFitWidth(
    list.map((id) => String(id).length + SEPARATOR_LENGTH),
    maxLength + SEPARATOR_LENGTH,
    SEPARATOR_LENGTH,
  )
  return `${list.slice(0, shown).join(', ')}${shown < list.length ? ' …' : ''}`
}

/**
 * Returns how many entries fit in the available width, but at least one. If some are left out, reserves `overflowWidth`
 * for the overflow marker.
 */
export function countItemsThatFitWidth(
  widths: readonly number[],
  availableWidth: number,
  overflowWidth: number,
): number {
  if (sum(widths) <= availableWidth) return widths.length
  let count = 1
  while (count + 1 < widths.length && sum(widths.slice(0, count + 1)) + overflowWidth <= availableWidth) count++
  return count
}
