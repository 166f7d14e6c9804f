import type { RandomStream } from '../../../engine/kernel/random.ts'
import type { Id } from '../../dht/identifiers.ts'
import { NONE } from '../peer.ts'
import { countIn, drawnFrom, type IdRange } from '../ranges.ts'
import { baseOf, type Digits, digitAt, prefixRange, sharedDigits } from './digits.ts'

/**
 * `table[row][digit]` lists nodes that share `row` leading digits with the table's owner and have `digit` next. The
 * primary node comes first. The entry for the owner's own digit is empty, and trailing rows that were never filled are
 * omitted.
 */
export type PrefixTable = readonly (readonly (readonly Id[])[])[]

export const entryAt = (table: PrefixTable, row: number, digit: number): readonly Id[] => table[row]?.[digit] ?? NONE

/** Returns the row and the digit at which `other` belongs in the routing table of `self`. */
export function placeOf(self: Id, other: Id, digits: Digits): { readonly row: number; readonly digit: number } {
  const row = sharedDigits(self, other, digits)
  return { row, digit: digitAt(other, row, digits) }
}

/**
 * Returns the table with `other` added if its entry has fewer than `capacity` nodes. Otherwise returns the same table
 * object.
 */
export function withEntry(table: PrefixTable, self: Id, other: Id, room: number, digits: Digits): PrefixTable {
  if (other === self) return table
  const { row, digit } = placeOf(self, other, digits)
  const entry = entryAt(table, row, digit)
  if (entry.length >= room || entry.includes(other)) return table
  const rows = [...table]
  while (rows.length <= row) rows.push(Array.from({ length: baseOf(digits) }, () => NONE))
  return Object.freeze(rows.map((entries, i) => (i === row ? entries.with(digit, [...entry, other]) : entries)))
}

export const withoutEntry = (table: PrefixTable, gone: Id): PrefixTable =>
  Object.freeze(table.map((row) => row.map((entry) => entry.filter((id) => id !== gone))))

/**
 * Returns the ID range of each table entry, down to the last row whose prefix the node shares with another node. The
 * entry for the node's own digit is undefined.
 */
export function entryRanges(self: Id, sorted: readonly Id[], digits: Digits): (IdRange | undefined)[][] {
  const rows: (IdRange | undefined)[][] = []
  for (let row = 0, alike = sorted.length; alike > 1; row++) {
    const own = digitAt(self, row, digits)
    rows.push(
      Array.from({ length: baseOf(digits) }, (_, digit) =>
        digit === own ? undefined : prefixRange(self, row, digit, digits),
      ),
    )
    alike = countIn(sorted, prefixRange(self, row, own, digits))
  }
  return rows
}

/**
 * Computes a complete table. The papers fill each entry by network proximity. Proximity is independent of IDs, so a
 * random choice models it.
 */
export function computedTable(
  self: Id,
  sorted: readonly Id[],
  room: number,
  digits: Digits,
  random: RandomStream,
): PrefixTable {
  return Object.freeze(
    entryRanges(self, sorted, digits).map((row) =>
      row.map((range) => (range === undefined ? NONE : drawnFrom(sorted, range, room, random))),
    ),
  )
}
