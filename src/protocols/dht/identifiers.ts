/** An identifier of a node or a key: an integer in 0 .. 2^bits - 1, on a circle. */
export type DhtId = number

/** Whether `x` lies in the open interval (a, b) of the circle. If a = b, the interval is the whole circle except a. */
export function inOpenInterval(x: DhtId, a: DhtId, b: DhtId): boolean {
  if (a < b) return a < x && x < b
  if (a > b) return x > a || x < b
  return x !== a
}

/**
 * Whether `x` lies in the interval (a, b] of the circle, going clockwise from a. If a = b, the interval is the whole
 * circle.
 */
export function inHalfOpenInterval(x: DhtId, a: DhtId, b: DhtId): boolean {
  return x === b || inOpenInterval(x, a, b)
}

/**
 * Returns the node that owns `key`: the first node at or after `key`, wrapping around (CS162 slide 9). `sorted` must be
 * ascending. Returns undefined if it is empty.
 */
export function findKeyOwner(key: DhtId, sorted: readonly DhtId[]): DhtId | undefined {
  return sorted[findKeyOwnerIndex(key, sorted)]
}

/** Returns the index in `sorted` of the owner of `key`, or 0 if `sorted` is empty. */
export function findKeyOwnerIndex(key: DhtId, sorted: readonly DhtId[]): number {
  const index = countIdsBelow(key, sorted)
  return index === sorted.length ? 0 : index
}

/** Returns how many identifiers in the ascending list `sorted` are smaller than `id`. */
export function countIdsBelow(id: DhtId, sorted: readonly DhtId[]): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((sorted[middle] as DhtId) < id) low = middle + 1
    else high = middle
  }
  return low
}

export function sortIdsAscending(ids: Iterable<DhtId>): DhtId[] {
  return Array.from(Float64Array.from(ids).sort())
}
