import type { RandomStream } from '../../../engine/kernel/random.ts'
import type { Id } from '../../dht/identifiers.ts'
import { NONE } from '../peer.ts'
import { countIn, drawnFrom, type IdRange } from '../ranges.ts'
import { baseOf, type Digits, digitAt, prefixRange, sharedDigits } from './digits.ts'

/**
 * `table[row][digit]`: nodes that share `row` digits with the table's own node and go on with `digit`, the one in use
 * first. The entry of the node's own digit is empty, and rows that were never filled are left out at the end.
 */
export type PrefixTable = readonly (readonly (readonly Id[])[])[]

export const entryAt = (table: PrefixTable, row: number, digit: number): readonly Id[] => table[row]?.[digit] ?? NONE

/** Where a node belongs in the table of another. */
export function placeOf(self: Id, other: Id, digits: Digits): { readonly row: number; readonly digit: number } {
  const row = sharedDigits(self, other, digits)
  return { row, digit: digitAt(other, row, digits) }
}

/** The table with a node, where its entry has fewer than `room`; otherwise the very same table. */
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

/** The ranges that the entries of a node stand for, down to the row below which it is alone; undefined at its own digit. */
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

/** A full table. The papers fill an entry with who is near in the network; that has nothing to do with identifiers, so chance does. */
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
