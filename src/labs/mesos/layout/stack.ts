/**
 * Places items one after the other along an axis, and returns each item with its start and size. The cards of the figure
 * are SVG, because a thumbnail has no HTML and because cells must line up across cards, so the browser cannot do this.
 */
export function stackItems<T>(items: readonly T[], sizeOf: (item: T) => number, from = 0, gap = 0) {
  let next = from
  return items.map((item) => {
    const [start, size] = [next, sizeOf(item)]
    next += size + gap
    return { item, start, size }
  })
}
