/** The call and return times of an operation, in any unit. `return` is `null` if it is unknown. */
export interface OperationInterval {
  readonly call: number
  readonly return: number | null
}

/**
 * Chooses a linearization point for each operation: the instant at which it appears to take effect (Herlihy and Wing
 * 1990). Each point lies between the operation's call and return, and is not earlier than the previous point. The
 * middle of the possible range is chosen.
 *
 * `order` must respect real time: if A returned before B was called, A must come first.
 */
export function linearizationPoints(order: readonly OperationInterval[]): number[] {
  // The latest possible point of each operation: the earliest return time among that operation and all later ones.
  const latest: number[] = []
  let earliestReturn = Number.POSITIVE_INFINITY
  for (const one of order.toReversed()) {
    earliestReturn = Math.min(earliestReturn, one.return ?? Number.POSITIVE_INFINITY)
    latest.push(earliestReturn)
  }
  latest.reverse()
  let earliest = Number.NEGATIVE_INFINITY
  let point = Number.NEGATIVE_INFINITY
  return order.map(({ call }, i) => {
    earliest = Math.max(earliest, call)
    const end = latest[i] as number
    // If neither this operation nor any later one returned, the range has no end and so no middle. Use the earliest
    // possible time that is not before the previous point.
    point = end === Number.POSITIVE_INFINITY ? Math.max(point, earliest) : (earliest + end) / 2
    return point
  })
}
