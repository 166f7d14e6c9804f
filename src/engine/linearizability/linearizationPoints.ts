/** The call and return times of an operation, in any unit. `return` is `null` if it is unknown. */
export interface OperationInterval {
  readonly call: number
  readonly return: number | null
}

/**
 * Chooses a linearization point (Herlihy and Wing 1990) for each operation of a linearization. Each point lies within
 * the operation's interval, in the middle of the possible range, and not before the previous point. `order` must
 * respect real time: an operation that returned before another was called must come first.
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
    // An unbounded range has no middle. The point must still not precede the previous point, which may be later than
    // `earliest`.
    point = end === Number.POSITIVE_INFINITY ? Math.max(point, earliest) : (earliest + end) / 2
    return point
  })
}
