import type { RandomStream } from '../../../engine/kernel/random.ts'
import { createArray, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { countIdsInRange, type IdRange, sampleIdsInRange } from '../idRanges.ts'
import { EMPTY_LIST } from '../peer.ts'
import {
  getIdDigit,
  getIdRangeWithPrefix,
  getRadixOfIdDigits,
  type IdDigitFormat,
  sharedPrefixLength,
} from './digits.ts'

/**
 * `table[row][digit]` lists nodes that share `row` leading digits with the table's owner and have `digit` next. The
 * primary node comes first. The entry for the owner's own digit is empty, and trailing rows that were never filled are
 * omitted.
 */
export type PrefixRoutingTable = readonly (readonly (readonly DhtId[])[])[]

export const getRoutingTableEntry = (table: PrefixRoutingTable, row: number, digit: number): readonly DhtId[] =>
  table[row]?.[digit] ?? EMPTY_LIST

/** Returns the row and the digit at which `other` belongs in the routing table of `self`. */
export function findRoutingTablePosition(
  self: DhtId,
  other: DhtId,
  digits: IdDigitFormat,
): { readonly row: number; readonly digit: number } {
  const row = sharedPrefixLength(self, other, digits)
  return { row, digit: getIdDigit(other, row, digits) }
}

/**
 * Returns the table with `other` added if its entry has fewer than `capacity` nodes. Otherwise returns the same table
 * object.
 */
export function routingTableWithNode(
  table: PrefixRoutingTable,
  self: DhtId,
  other: DhtId,
  capacity: number,
  digits: IdDigitFormat,
): PrefixRoutingTable {
  if (other === self) return table
  const { row, digit } = findRoutingTablePosition(self, other, digits)
  const entry = getRoutingTableEntry(table, row, digit)
  if (entry.length >= capacity || entry.includes(other)) return table
  const rows = [...table]
  while (rows.length <= row) rows.push(createArray(getRadixOfIdDigits(digits), () => EMPTY_LIST))
  return Object.freeze(rows.map((entries, i) => (i === row ? entries.with(digit, [...entry, other]) : entries)))
}

export const routingTableWithoutNode = (table: PrefixRoutingTable, removed: DhtId): PrefixRoutingTable =>
  Object.freeze(table.map((row) => row.map((entry) => withoutItem(entry, removed))))

/**
 * Returns, for each row and digit of a routing table, the range of IDs that belong in that entry. Row r is included
 * only if another node shares the first r digits with this node. The entry for the node's own digit is undefined.
 */
export function getIdRangesOfTableEntries(
  self: DhtId,
  sorted: readonly DhtId[],
  digits: IdDigitFormat,
): (IdRange | undefined)[][] {
  const rows: (IdRange | undefined)[][] = []
  for (let row = 0, nodesWithPrefix = sorted.length; nodesWithPrefix > 1; row++) {
    const own = getIdDigit(self, row, digits)
    rows.push(
      createArray(getRadixOfIdDigits(digits), (digit) =>
        digit === own ? undefined : getIdRangeWithPrefix(self, row, digit, digits),
      ),
    )
    nodesWithPrefix = countIdsInRange(sorted, getIdRangeWithPrefix(self, row, own, digits))
  }
  return rows
}

/**
 * Computes a complete routing table. Among the nodes that fit an entry, the papers choose those that are closest in the
 * network. This simulation chooses randomly, which is equivalent because network distance is unrelated to IDs.
 */
export function computePrefixRoutingTable(
  self: DhtId,
  sorted: readonly DhtId[],
  capacity: number,
  digits: IdDigitFormat,
  random: RandomStream,
): PrefixRoutingTable {
  return Object.freeze(
    getIdRangesOfTableEntries(self, sorted, digits).map((row) =>
      row.map((range) => (range === undefined ? EMPTY_LIST : sampleIdsInRange(sorted, range, capacity, random))),
    ),
  )
}
