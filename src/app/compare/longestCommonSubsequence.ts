/** A pair of indexes [i, j] such that entry i of the first list equals entry j of the second list. */
export type MatchedIndexes = readonly [number, number]

/**
 * Returns a longest common subsequence as pairs of indexes.
 *
 * @param maxCells the size limit of the dynamic programming table. For larger inputs, only the common prefix is
 * matched.
 */
export function longestCommonSubsequence(
  a: readonly string[],
  b: readonly string[],
  maxCells: number,
): MatchedIndexes[] {
  const found: MatchedIndexes[] = []
  let start = 0
  for (; start < a.length && a[start] === b[start]; start++) found.push([start, start])
  const [rows, columns] = [a.length - start, b.length - start]
  if (rows * columns > maxCells) return found
  const table = new Uint16Array((rows + 1) * (columns + 1))
  const longest = (i: number, j: number) => table[i * (columns + 1) + j] as number
  const isSame = (i: number, j: number) => a[start + i] === b[start + j]
  for (let i = rows - 1; i >= 0; i--) {
    for (let j = columns - 1; j >= 0; j--) {
      table[i * (columns + 1) + j] = isSame(i, j)
        ? longest(i + 1, j + 1) + 1
        : Math.max(longest(i + 1, j), longest(i, j + 1))
    }
  }
  for (let i = 0, j = 0; i < rows && j < columns;) {
    if (isSame(i, j)) found.push([start + i++, start + j++])
    else if (longest(i + 1, j) >= longest(i, j + 1)) i++
    else j++
  }
  return found
}
