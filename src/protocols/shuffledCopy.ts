/** Returns the items in random order (Fisher–Yates shuffle). `randomBelow(n)` must return an integer from 0 to n − 1. */
export function shuffledCopy<T>(items: readonly T[], randomBelow: (count: number) => number): T[] {
  const copy = [...items]
  for (let i = copy.length - 1; i > 0; i--) {
    const other = randomBelow(i + 1)
    ;[copy[i], copy[other]] = [copy[other] as T, copy[i] as T]
  }
  return copy
}
