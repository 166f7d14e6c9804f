/** The vertical slot of a bar within its lane: row number `row` out of `count` rows. */
interface RowOfBar {
  readonly row: number
  count: number
}

/**
 * Assigns each bar the first row that is free when the bar begins. `count` is the number of rows that its group of
 * overlapping bars needs.
 */
export function assignRowsToOverlappingBars(
  bars: readonly { readonly from: number; readonly to: number }[],
): RowOfBar[] {
  const rows: RowOfBar[] = []
  const byStart = [...bars.entries()].sort(([, a], [, b]) => a.from - b.from)
  // The current group of overlapping bars, and the point at which each row becomes free again.
  let group: RowOfBar[] = []
  let freeFrom: number[] = []
  for (const [i, bar] of byStart) {
    if (freeFrom.every((free) => free <= bar.from)) {
      group = []
      freeFrom = []
    }
    const found = freeFrom.findIndex((free) => free <= bar.from)
    const row = { row: found < 0 ? freeFrom.length : found, count: 1 }
    freeFrom[row.row] = bar.to
    group.push(row)
    for (const other of group) other.count = freeFrom.length
    rows[i] = row
  }
  return rows
}
