/** The lines of each page of a PDF. */
type PageTexts = readonly (readonly string[])[]

/** The share of words that two versions of a page have in common, at least. */
const MIN_SIMILARITY = 0.5
/** A page that has also moved needs more evidence. */
const MIN_SIMILARITY_OF_MOVED_PAGE = 0.8

/** Chinese and Japanese have no spaces between words. */
const segmenter = new Intl.Segmenter('en', { granularity: 'word' })

/** Leaves out a line such as "7 / 50", because page numbers change when a page is inserted. */
function listWords(lines: readonly string[]): Set<string> {
  const segments = lines
    .filter((line) => /\p{L}/u.test(line))
    .flatMap((line) => [...segmenter.segment(line.toLowerCase())])
  return new Set(segments.map(({ segment }) => segment).filter((word) => /[\p{L}\p{N}]/u.test(word)))
}

/** Words on most pages, such as those of a footer, would make any two pages with little text look the same. */
function withoutCommonWords(pages: readonly Set<string>[]): Set<string>[] {
  const counts = new Map<string, number>()
  for (const word of pages.flatMap((words) => [...words])) counts.set(word, (counts.get(word) ?? 0) + 1)
  const isCommon = (word: string) => (counts.get(word) ?? 0) > Math.max(6, 0.8 * pages.length)
  return pages.map((words) => new Set([...words].filter((word) => !isCommon(word))))
}

function measureSimilarity(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  const shared = [...a].filter((word) => b.has(word)).length
  return shared / Math.max(1, a.size + b.size - shared)
}

const listEmptyBetween = (pages: readonly ReadonlySet<string>[], start: number, end: number): number[] =>
  pages.flatMap(({ size }, i) => (size === 0 && start < i && i < end ? i : []))

/** Finds the most similar pairs that keep their order. This tells apart the steps of an animated slide. */
function alignInOrder(similarities: readonly number[][], newCount: number): Map<number, number> {
  const best = Array.from({ length: similarities.length + 1 }, () => new Float64Array(newCount + 1))
  const bestFrom = (i: number, j: number) => best[i]?.[j] ?? 0
  const withPair = (i: number, j: number) => {
    const similarity = similarities[i]?.[j] ?? 0
    // The square prefers one equal page to two similar pages.
    return similarity < MIN_SIMILARITY ? -1 : similarity ** 2 + bestFrom(i + 1, j + 1)
  }
  for (let i = similarities.length - 1; i >= 0; i--)
    for (let j = newCount - 1; j >= 0; j--)
      best[i]?.set([Math.max(withPair(i, j), bestFrom(i + 1, j), bestFrom(i, j + 1))], j)
  const pairs = new Map<number, number>()
  for (let [i, j] = [0, 0]; i < similarities.length && j < newCount;) {
    if (bestFrom(i, j) === withPair(i, j)) pairs.set(i++, j++)
    else if (bestFrom(i, j) === bestFrom(i + 1, j)) i++
    else j++
  }
  return pairs
}

/**
 * Maps the number of each page of a PDF to its number in a new version. A page that was not found has no entry.
 *
 * @param certainPairs the indexes of pages that are known to be the same.
 */
export function matchPages(
  before: PageTexts,
  after: PageTexts,
  certainPairs: readonly (readonly [number, number])[] = [],
): Map<number, number> {
  const words = withoutCommonWords([...before, ...after].map(listWords))
  const [oldPages, newPages] = [words.slice(0, before.length), words.slice(before.length)]
  const similarities = oldPages.map((a) => newPages.map((b) => measureSimilarity(a, b)))
  const pairs = new Map<number, number>()
  const taken = new Set<number>()
  const pair = (i: number, j: number) => {
    if (pairs.has(i) || taken.has(j)) return
    pairs.set(i, j)
    taken.add(j)
  }
  for (const [i, j] of certainPairs) pair(i, j)
  // A page whose words are unique and unchanged is found wherever it is.
  for (const [i, row] of similarities.entries()) {
    const j = row.indexOf(1)
    if (j >= 0 && row.lastIndexOf(1) === j && similarities.filter((other) => other[j] === 1).length === 1) pair(i, j)
  }
  for (const [i, j] of alignInOrder(similarities, after.length)) pair(i, j)
  const moved = similarities.flatMap((row, i) =>
    row.flatMap((similarity, j) => (similarity >= MIN_SIMILARITY_OF_MOVED_PAGE ? { i, j, similarity } : [])),
  )
  for (const { i, j } of moved.sort((a, b) => b.similarity - a.similarity)) pair(i, j)
  // Pages without text can be told apart only by their order, and only if none was added or removed between two known pages.
  const known: [number, number][] = [[-1, -1], ...[...pairs].sort(([a], [b]) => a - b), [before.length, after.length]]
  for (const [k, [start, newStart]] of known.entries()) {
    const [end, newEnd] = known[k + 1] ?? [start, newStart]
    const [from, to] = [listEmptyBetween(oldPages, start, end), listEmptyBetween(newPages, newStart, newEnd)]
    if (from.length === to.length) for (const [n, i] of from.entries()) pair(i, to[n] as number)
  }
  return new Map([...pairs].map(([i, j]) => [i + 1, j + 1]))
}
